-- The chat of a branch or group. Its log stands in message as a gathering's does; it has no row in gathering, so whatever
-- lists, counts or exports gatherings does not find it.
create table chat (
    id ctext not null primary key,
    node ctext not null references node (id),
    epoch ctext not null,
    head bigint not null,
    fence bigint not null,
    founded_at bigint not null,
    alive_at bigint not null
);

-- Messages that stay on top until their date.
create table chat_notice (
    chat ctext not null,
    seq bigint not null,
    until bigint not null,
    primary key (chat, seq)
);

alter table media add column name ctext;

-- A chat's log grows for years: what was done to a message, and who may not speak, is found without reading all of it.
create index message_target on message (gathering, target) where target is not null;
create index message_order on message (gathering, seq) where kind in ('Muted', 'Unmuted', 'SlowMode');

-- Wherever members speak, by what it is called.
create view place (id, topic) as
    select id, topic from gathering
    union all select c.id, n.name from chat c join node n on n.id = c.node
    union all select i.id, t.title from study_item i join study_text t on t.item = i.id and t.version = i.version;
