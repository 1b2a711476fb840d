-- The SEQUENCE of the calendar file: raised by every change of time or place, and by cancelling.
alter table gathering add column revision bigint not null default 0;
-- The first meeting of the series it belongs to.
alter table gathering add column series ctext;
alter table gathering add column cancel_reason ctext;
create index gathering_series on gathering (series, opens_at) where series is not null;

-- 参加. The other answer, 请假, is a row of excuse.
create table meeting_reply (
    gathering ctext not null,
    member ctext not null,
    primary key (gathering, member)
);

create table meeting_paper (
    gathering ctext not null,
    paper ctext not null,
    version bigint not null,
    media ctext not null,
    at bigint not null,
    primary key (gathering, paper, version)
);
create index meeting_paper_media on meeting_paper (media);

create table agenda_proposal (
    id ctext not null primary key,
    gathering ctext not null,
    member ctext not null,
    title ctext not null,
    at bigint not null,
    state ctext not null,
    answer ctext not null,
    decided_at bigint
);
create index agenda_proposal_gathering on agenda_proposal (gathering, at);
create index agenda_proposal_member on agenda_proposal (member, decided_at);
