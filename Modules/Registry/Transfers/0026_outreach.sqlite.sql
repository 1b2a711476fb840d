create table outreach_next (
    id ctext not null primary key,
    transfer ctext,
    member ctext not null,
    node ctext not null,
    way ctext not null,
    note ctext not null,
    made_by ctext not null,
    made_by_name ctext not null,
    at bigint not null
);
insert into outreach_next select id, transfer, member, node, way, note, made_by, made_by_name, at from outreach;
drop table outreach;
alter table outreach_next rename to outreach;
create index outreach_transfer on outreach (transfer, at);
