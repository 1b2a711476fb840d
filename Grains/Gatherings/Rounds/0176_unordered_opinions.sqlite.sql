-- Without row ids, rows stand in the order of their keys. The columns are explained where the tables were first created.
alter table opinion rename to ordered_opinion;
create table opinion (
    gathering ctext not null,
    id ctext not null,
    round bigint not null,
    text ctext not null,
    author ctext,
    batch bigint not null,
    joined bigint not null default 0,
    seen bigint not null default 0,
    judged bigint,
    agreed bigint,
    merged_into ctext,
    picked bigint not null default 0,
    hidden_by ctext,
    hidden_why ctext,
    dispute ctext,
    disputed_on bigint,
    upheld_why ctext,
    primary key (gathering, id)
) without rowid;
insert into opinion select * from ordered_opinion order by gathering, id;
drop table ordered_opinion;
create index opinion_round_rows on opinion (gathering, round);
create index opinion_author on opinion (author) where author is not null;
create index opinion_disputed on opinion (gathering) where dispute is not null and upheld_why is null;

alter table posting_consent rename to ordered_consent;
create table posting_consent (
    node ctext not null,
    version bigint not null,
    member ctext not null,
    at bigint not null,
    primary key (node, version, member)
) without rowid;
insert into posting_consent
select node, version, member, at - (at + 28800000) % 86400000 from ordered_consent order by node, version, member;
drop table ordered_consent;
