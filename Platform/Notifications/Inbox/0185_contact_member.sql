-- Each summons and each sign-in reads the addresses of its people.
create index contact_member on contact (member);
