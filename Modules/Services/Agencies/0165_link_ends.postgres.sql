alter table agency_contact add column link_until bigint;
update agency_contact set link_until = cast(extract(epoch from now()) * 1000 as bigint) + 2592000000 where secret is not null;
