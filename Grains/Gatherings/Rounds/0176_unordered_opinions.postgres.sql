-- Truncating gives each table a new file, so no dead row keeps its old place or transaction number.
lock table opinion, posting_consent;

create temp table ordered_opinion as select * from opinion;
truncate opinion;
insert into opinion select * from ordered_opinion order by gathering, id;

create temp table ordered_consent as select * from posting_consent;
truncate posting_consent;
insert into posting_consent
select node, version, member, at - (at + 28800000) % 86400000 from ordered_consent order by node, version, member;

drop table ordered_opinion, ordered_consent;
