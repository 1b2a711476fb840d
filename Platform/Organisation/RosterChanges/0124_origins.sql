-- What the imported file was called.
alter table roster_import add column file_name ctext;

-- The branch that a month was owed to, once that branch has ended and node is its successor.
alter table dues_month add column first_node ctext;
create index dues_month_first_node on dues_month (first_node, month) where first_node is not null;
