-- A discussion group of a gathering. Its messages are in message, under its id. round is the entry that split the hall.
-- unit is the branch or 党小组 it stands for, or empty. The gathering writes seats (JSON) and ended, the group the rest.
create table breakout (
    id ctext not null primary key,
    gathering ctext not null,
    round bigint not null,
    number bigint not null,
    question ctext not null,
    name ctext not null,
    unit ctext not null,
    seats ctext not null,
    ended bigint not null,
    summary ctext not null,
    handed_in bigint not null,
    head bigint not null,
    fence bigint not null,
    alive_at bigint not null
);
create index breakout_gathering on breakout (gathering, round, number);
