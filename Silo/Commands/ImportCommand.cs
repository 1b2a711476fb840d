using System.CommandLine;
using Platform.Core;
using Platform.Organisation;
using Silo.Import;

namespace Silo.Commands;

/// <summary><c>import FILE</c>: takes a roster in, all of it or nothing.</summary>
internal static class ImportCommand
{
    private const int DefaultRegion = 110108;

    public static Command Create()
    {
        var file = new Argument<string>("FILE")
        {
            Description = "people, organisations or enterprises as XLSX, XLS, ET or CSV",
        };
        var data = DataOptions.Data();
        var database = DataOptions.Database();
        var dryRun = new Option<bool>("--dry-run") { Description = "check only; change nothing" };
        var codes = new Option<string?>("--codes")
        {
            Description =
                "where the new members' first sign-in codes are written (mode 0600); default DIR/initial-codes-<time>.csv, which the hub deletes when the codes end",
            HelpName = "FILE",
        };
        var region = new Option<int>("--region")
        {
            Description = "six-digit region of the numbers given to people who have none",
            DefaultValueFactory = static _ => DefaultRegion,
            HelpName = "CODE",
        };
        region.Validators.Add(static result =>
        {
            if (
                result.Tokens.Count > 0
                && (!int.TryParse(result.Tokens[0].Value, out var code) || code is < 100_000 or > 999_999)
            )
            {
                result.AddError("--region has six digits, of which the first is not 0");
            }
        });
        var language = new Option<string>("--language")
        {
            Description = "language of the problems: zh or en; default from LC_ALL, LC_MESSAGES, LANG",
            DefaultValueFactory = static _ => Languages.FromEnvironment(),
        };
        language.AcceptOnlyFromAmong("zh", "en");
        var into = new Option<string?>("--into")
        {
            Description =
                "the organisation for people without a branch, and above new branches; default: what the file says, and the root",
            HelpName = "NAME",
        };
        var columns = new Option<string[]>("--column")
        {
            Description = "what a column is, as in 联系人=姓名; 职务= leaves one out",
            HelpName = "HEADING=FIELD",
        };
        columns.Validators.Add(static result =>
        {
            foreach (
                var token in result.Tokens.Where(static it => ColumnChoice.Parse(it.Value, RosterColumn.Roster) is null)
            )
            {
                result.AddError(
                    $"--column {token.Value}: after = comes one of {string.Join(", ", RosterColumn.Roster.Fields.Select(static it => it.Zh))}"
                );
            }
        });
        var kept = new Option<string[]>("--keep")
        {
            Description = "keep this further column as text, for the member's file and the export",
            HelpName = "HEADING",
        };
        var skipped = new Option<string[]>("--skip-sheet") { Description = "leave this sheet out", HelpName = "NAME" };
        var read = new Option<string[]>("--read-sheet")
        {
            Description = "read this sheet, although it would be passed over",
            HelpName = "NAME",
        };
        var category = new Option<string?>("--category")
        {
            Description = "the category of new people of whom the file does not say it, such as 入党申请人",
            HelpName = "WORD",
        };
        category.Validators.Add(static result =>
        {
            if (result.Tokens is [var word] && RosterWords.ToCategory(word.Value) is null)
            {
                result.AddError(
                    $"--category is one of {string.Join(", ", Enum.GetValues<Category>().Select(RosterWords.Get))}"
                );
            }
        });
        var former = new Option<bool>("--with-former")
        {
            Description = "also take the people who, as the file says, have left",
        };
        var taken = new Option<string[]>("--take")
        {
            Description = "take this doubtful line all the same, as in 7, or 名册:7 in a workbook",
            HelpName = "[SHEET:]LINE",
        };
        taken.Validators.Add(static result =>
        {
            foreach (var token in result.Tokens.Where(static it => LineOf(it.Value) is null))
            {
                result.AddError($"--take {token.Value}: write the number of a line, as in 7 or 名册:7");
            }
        });
        var command = new Command("import", "take a roster in, all of it or nothing")
        {
            file,
            data,
            database,
            dryRun,
            codes,
            region,
            language,
            into,
            columns,
            kept,
            skipped,
            read,
            category,
            former,
            taken,
        };
        command.SetAction(
            (parsed, cancellation) =>
                new RosterImport(
                    new ImportRequest(
                        parsed.GetValue(file)!,
                        parsed.GetValue(data)!,
                        parsed.GetValue(database),
                        parsed.GetValue(dryRun),
                        parsed.GetValue(codes),
                        parsed.GetValue(region),
                        parsed.GetValue(language) == "zh"
                    )
                    {
                        Into = parsed.GetValue(into),
                        Choices = new TableChoices
                        {
                            Category = RosterWords.ToCategory(parsed.GetValue(category) ?? ""),
                            WithFormer = parsed.GetValue(former),
                            Taken = [.. (parsed.GetValue(taken) ?? []).Select(static it => LineOf(it)!)],
                            Columns =
                            [
                                .. (parsed.GetValue(columns) ?? []).Select(static it =>
                                    ColumnChoice.Parse(it, RosterColumn.Roster)!
                                ),
                                .. (parsed.GetValue(kept) ?? []).Select(static it => new ColumnChoice(
                                    it,
                                    Field: RosterColumn.Kept.Id
                                )),
                            ],
                            Sheets =
                            [
                                .. (parsed.GetValue(read) ?? []).Select(static it => new SheetChoice(it, Read: true)),
                                .. (parsed.GetValue(skipped) ?? []).Select(static it => new SheetChoice(
                                    it,
                                    Read: false
                                )),
                            ],
                        },
                    },
                    Console.Out,
                    Console.Error
                ).RunAsync(cancellation)
        );
        return command;
    }

    private static LineChoice? LineOf(string text) =>
        text.LastIndexOf(':') is var colon && int.TryParse(text.AsSpan(colon + 1), out var line)
            ? new LineChoice(text[..Math.Max(0, colon)], line)
            : null;
}

/// <summary>The language a terminal asks for.</summary>
internal static class Languages
{
    private static readonly string[] Variables = ["LC_ALL", "LC_MESSAGES", "LANG"];

    public static string FromEnvironment() =>
        Variables
            .Select(Environment.GetEnvironmentVariable)
            .FirstOrDefault(static value => !string.IsNullOrEmpty(value))
            ?.StartsWith("zh", StringComparison.OrdinalIgnoreCase) == true
            ? "zh"
            : "en";
}
