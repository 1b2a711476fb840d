namespace Platform.Core;

/// <summary>This part: columns that no known heading gives away, and that are found by their cells.</summary>
public sealed partial class TableReading
{
    private const int MaxName = 4;

    /// <param name="findsNeeded">Only where no sheet can be read otherwise, or any list with a date would pass for a ledger.</param>
    private TableSheet SheetOf(Table table, bool findsNeeded)
    {
        var sheet = With([]);
        if (sheet is not { Skipped: null or SheetSkip.Headings, HasHeadings: true })
        {
            return sheet;
        }

        List<(int Column, TableField Field)> found = sheet.Skipped is null
            ? Find(sheet, sheet.Shape!.Takes, [])
            : [.. PersonColumn(sheet)];
        found.AddRange(findsNeeded ? NeededColumns(sheet, found) : []);
        List<(int Column, TableField Field)> all = [.. found, .. PeopleColumns(sheet)];
        if (all is [])
        {
            return sheet;
        }

        sheet = With(all);
        foreach (var (column, field) in sheet.Skipped is null ? found : [])
        {
            Note(
                "by-cells",
                $"“{sheet.HeadingAt(column)}”一列按内容认作{field.Zh}",
                $"The column {sheet.HeadingAt(column)} is taken for the {field.En}, by its cells"
            );
        }

        return sheet;

        TableSheet With(List<(int Column, TableField Field)> columns) =>
            new(
                table,
                _kind,
                Choices with
                {
                    Columns =
                    [
                        .. Choices.Columns,
                        .. columns.Select(it => new ColumnChoice(
                            Sheet: table.Sheet,
                            Column: it.Column,
                            Field: it.Field.Id
                        )),
                    ],
                }
            )
            {
                OnFormer = NoteFormer,
            };
    }

    /// <summary>Where no heading says whom the lines are about, the column with the most members' names does.</summary>
    private IEnumerable<(int, TableField)> PersonColumn(TableSheet sheet) =>
        _kind.Signs.Person is not { } person || sheet.Has(person)
            ? []
            : (
                from it in sheet.OtherColumns()
                let names = sheet
                    .FirstValues(it.Column)
                    .SelectMany(cell => People.In(TableText.Shorten(cell, MaxFormer)))
                    .Distinct()
                    .Count()
                where names > (_kind.Signs.Harmless.IsMatch(it.Heading) ? 1 : 0)
                orderby names descending
                select (it.Column, person)
            ).Take(1);

    /// <summary>Those of the first shape that they complete.</summary>
    private List<(int Column, TableField Field)> NeededColumns(
        TableSheet sheet,
        List<(int Column, TableField Field)> taken
    ) =>
        (
            from shape in _kind.Shapes
            where sheet.KnownColumns + taken.Count > 0
            let found = Find(sheet, shape.Needs, taken)
            where shape.Needs.All(it => sheet.Has(it) || taken.Concat(found).Any(column => column.Field == it))
            select found
        ).FirstOrDefault([]);

    /// <summary>For each of these fields that the sheet lacks, the column that fits, if only one does.</summary>
    private static List<(int Column, TableField Field)> Find(
        TableSheet sheet,
        TableField[] fields,
        List<(int Column, TableField Field)> taken
    )
    {
        var found = new List<(int Column, TableField Field)>();
        foreach (var field in fields.Where(it => it.FoundBy is not null && !sheet.Has(it)))
        {
            var fitting = sheet
                .OtherColumns()
                .ExceptBy(taken.Concat(found).Select(static it => it.Column), static it => it.Column)
                .Where(it =>
                    sheet.FieldAt(it.Column) is null
                    && !field.Excludes(it.Heading)
                    && sheet.FirstValues(it.Column) is [_, ..] cells
                    && field.FoundBy!(it.Heading, cells)
                )
                .ToList();
            found.AddRange(fitting is [var only] ? [(only.Column, field)] : []);
        }

        return found;
    }

    /// <summary>Beside two members' columns, a column of marks under any name is somebody's too.</summary>
    private IEnumerable<(int, TableField)> PeopleColumns(TableSheet sheet)
    {
        if (_kind.Signs.EachPerson is not { Fits: { } isMark } field)
        {
            return [];
        }

        var columns = sheet
            .OtherColumns()
            .Where(it => sheet.FieldAt(it.Column) is null)
            .Select(it => (it.Column, Name: sheet.PersonAt(it.Column, People)))
            .ToList();
        return columns.Count(it => People.Has(it.Name)) < 2
            ? []
            : columns
                .Where(it =>
                    People.Has(it.Name)
                    || (
                        it.Name.Length is > 1 and <= MaxName
                        && !it.Name.Contains('否')
                        && !_kind.Signs.Harmless.IsMatch(it.Name)
                        && sheet.FirstValues(it.Column) is [_, ..] cells
                        && cells.TrueForAll(cell => isMark(cell) && !char.IsDigit(cell[0]))
                    )
                )
                .Select(it => (it.Column, field));
    }
}
