-- How the enterprise was covered before the change.
alter table enterprise_change add column cover ctext;

-- What a merge passed on, so that taking it back can return it.
alter table enterprise add column passed_staff bigint not null default 0;
alter table enterprise_member add column passed_from ctext;

create index enterprise_name on enterprise (name);
