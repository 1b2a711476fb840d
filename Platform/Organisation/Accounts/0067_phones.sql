-- People sign in by phone number, so it is looked up, and in one form. Declarations kept it as it was typed.
update member set phone = replace(replace(replace(phone, ' ', ''), '-', ''), '+86', '') where phone like '% %' or phone like '%-%' or phone like '+86%';
create index member_phone on member (phone) where phone is not null;

-- Until when a verified phone can reset its owner's password, and for how many months a verification counts.
alter table contact add column proven_until bigint;
alter table message_policy add column proof_months bigint not null default 12;

-- When a sign-in code from an officer expires. Null for passwords and for the first codes of an import.
alter table credential add column code_until bigint;
