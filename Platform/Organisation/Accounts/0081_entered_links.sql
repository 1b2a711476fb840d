-- The officer who last changed the phone, and when. Like a 工号, it can let a company account in.
alter table member add column phone_by ctext;
alter table member add column phone_at bigint;

-- The officer whose entry of a 工号 or phone made the link. Null where it was made with the password or the directory's word.
alter table oidc_identity add column entered_by ctext;
alter table contact add column entered_by ctext;
