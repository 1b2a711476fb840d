-- Beside counts: the mark that a table gives to everybody whom it does not name. Null where it gives none.
alter table late_entry add column others ctext;

-- 应到 as the table states it.
alter table late_entry add column stated_expected bigint;
