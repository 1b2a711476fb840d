alter table gathering add column log_erased_at bigint;
create index gathering_log_kept on gathering (type, closed_at) where log_erased_at is null;

-- Nobody in the node decided in time, so the level above does.
alter table appeal add column escalated bigint not null default 0;

-- 补学
create table catch_up (
    gathering ctext not null,
    member ctext not null,
    text ctext not null,
    at bigint not null,
    primary key (gathering, member)
);
create index catch_up_member on catch_up (member);

-- What an absent member has opened: 'minutes', or the id of a paper or recording.
create table catch_up_opened (
    gathering ctext not null,
    member ctext not null,
    material ctext not null,
    primary key (gathering, member, material)
);

-- 党务公开: single decisions of a committee that all its members may read.
create table published_decision (
    gathering ctext not null,
    decision ctext not null,
    text ctext not null,
    passed bigint,
    at bigint not null,
    primary key (gathering, decision)
);
