-- Until now one type covered both kinds of 生活会, and its roster was the branch.
update gathering set type = 'OrganisationalLife' where type = 'DemocraticLife';

alter table gathering add column place ctext not null default '';
alter table gathering add column guests bigint not null default 0;
alter table gathering add column proceedings ctext;
-- Also in the proceedings. A 记录人 may not be on the roster, and finds the meeting by this.
alter table gathering add column recorder ctext;
create index gathering_recorder on gathering (recorder) where recorder is not null;
alter table gathering add column chaired bigint not null default 0;
update gathering set chaired = 1 where state <> 'Planned';

alter table roster_line add column on_site bigint not null default 0;

-- The secretary who named this post holder to call and chair meetings.
alter table office add column named_by ctext;

create table agenda_gist (
    gathering ctext not null,
    item bigint not null,
    text ctext not null,
    primary key (gathering, item)
);

-- The units of a 书记联席会 or 联合活动, so that a member's invitations are found without walking the tree.
create table gathering_unit (
    gathering ctext not null,
    node ctext not null,
    gap bigint not null,
    primary key (gathering, node)
);

create table grid_centre (
    grid ctext not null primary key references node (id),
    unit ctext not null unique references node (id)
);

create table guest_link (
    gathering ctext not null primary key,
    code ctext not null
);

insert into point_rule (id, version, points, daily_cap, per_source, from_date, to_date, zh, en) values
    ('lesson.attended', 1, 5, 10, null, '2020-01-01', null, '参加党课（在场≥60%）', 'Party lesson attended (≥60 %)'),
    ('theme-day.attended', 1, 5, 10, null, '2020-01-01', null, '参加主题党日（在场≥60%）', 'Theme day attended (≥60 %)'),
    ('joint.attended', 1, 5, 10, null, '2020-01-01', null, '参加联合活动（在场≥60%）', 'Joint activity attended (≥60 %)'),
    ('poll', 1, 1, 3, null, '2020-01-01', null, '回答征求意见', 'Poll answered'),
    ('caught-up', 1, 2, 4, null, '2020-01-01', null, '补学', 'Caught up on a gathering');
