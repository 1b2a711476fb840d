-- The registration number that an arriving letter named. It stays the member's name between installations, even where they got another one here.
alter table signed_letter add column number ctext;
create index signed_letter_number on signed_letter (number) where number is not null;
