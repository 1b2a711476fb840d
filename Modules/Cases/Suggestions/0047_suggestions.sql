-- A chat message that its author turned into a 建议. The text is copied, because the owner may not be in the chat.
create table suggestion (
    id ctext not null primary key,
    chat ctext not null,
    seq bigint not null,
    member ctext not null,
    text ctext not null,
    at bigint not null,
    -- Who has to answer, and where they hold office.
    owner ctext not null,
    node ctext not null,
    state ctext not null,
    -- When the answer is due; once it is planned, the end of the promised day.
    due_at bigint not null,
    answer ctext not null default '',
    answered_at bigint
);
create unique index suggestion_message on suggestion (chat, seq);
create index suggestion_member on suggestion (member, at);
create index suggestion_node on suggestion (node, state);

create table suggestion_follower (
    member ctext not null,
    suggestion ctext not null,
    at bigint not null,
    primary key (member, suggestion)
);
create index suggestion_follower_suggestion on suggestion_follower (suggestion);
