alter table agency_contact add column link_until bigint;
update agency_contact set link_until = unixepoch() * 1000 + 2592000000 where secret is not null;
