-- An item's copy on another platform.
create table study_post (
    item ctext not null,
    platform ctext not null,
    -- Sent with every call, so that the gateway recognises a repeated one.
    id ctext not null,
    state ctext not null,
    -- The version of the text that the platform is known to show; 0: none.
    version bigint not null default 0,
    url ctext,
    note ctext,
    attempts bigint not null default 0,
    -- Raised by every change, so that a late answer cannot overwrite a newer decision.
    revision bigint not null default 0,
    changed_at bigint not null,
    -- When the gateway is called next; null: nothing is left to send.
    next_at bigint,
    primary key (item, platform)
);
create index study_post_next on study_post (next_at) where next_at is not null;
create index study_post_by_hand on study_post (item) where state = 'RemoveByHand';

-- The item that a gathering was opened to study.
create table study_gathering (
    gathering ctext not null primary key,
    item ctext not null
);

-- The minute of the day at which a member asked to be reminded to read.
create table reading_reminder (
    member ctext not null primary key,
    minute bigint not null,
    next_at bigint not null
);
create index reading_reminder_next on reading_reminder (next_at);

drop index study_item_studio;
create index study_text_studio on study_text (studio) where studio is not null;
