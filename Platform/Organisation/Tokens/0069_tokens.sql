-- What a program shows instead of a session: a member's token, or a node's bot.
create table api_token (
    id ctext not null primary key,
    -- SHA-256 of the token.
    hash ctext not null unique,
    name ctext not null,
    -- Names of TokenScope, with spaces.
    scopes ctext not null,
    member ctext references member (id),
    node ctext references node (id),
    -- The owner, or the officer who made the bot.
    made_by ctext not null references member (id),
    at bigint not null,
    until bigint not null,
    used_at bigint,
    check ((member is null) <> (node is null))
);
create index api_token_maker on api_token (made_by);

-- The secret address of a member's calendar.
create table calendar_address (
    member ctext not null primary key references member (id),
    -- SHA-256 of the secret.
    hash ctext not null unique,
    at bigint not null
);
