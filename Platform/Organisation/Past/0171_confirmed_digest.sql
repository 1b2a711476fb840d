-- A digest of the people and posts that were confirmed. The confirmation holds while they still have that digest.
alter table confirmed_year add column digest ctext not null default '';
