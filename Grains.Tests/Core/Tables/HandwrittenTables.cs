using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Core;

/// <summary>A hub with a few organisations, and tables written by hand to be checked against it.</summary>
internal static class HandwrittenTables
{
    public static readonly DateOnly Today = new(2026, 12, 1);

    public static readonly StoredRoster Book = StoredRoster.Empty with
    {
        Nodes =
        [
            new("b-r", null, NodeKind.Committee, "远山集团党委", "/b-r/"),
            new("b-h", "b-r", NodeKind.Committee, "总部机关党委", "/b-r/b-h/"),
            new("b-q", "b-h", NodeKind.Branch, "青禾党支部", "/b-r/b-h/b-q/"),
            new("b-1", "b-h", NodeKind.Branch, "第一党支部", "/b-r/b-h/b-1/"),
            new("b-e", "b-r", NodeKind.Committee, "东厂党委", "/b-r/b-e/"),
            new("b-2", "b-e", NodeKind.Branch, "第一党支部", "/b-r/b-e/b-2/"),
        ],
    };

    /// <summary>Into 青禾党支部.</summary>
    public static readonly TableChoices Branch = new() { Under = "b-q" };

    /// <summary>A workbook of these sheets, each written as CSV.</summary>
    public static TableFile Workbook(params (string Name, string Text)[] sheets) =>
        new(
            "XLSX",
            [
                .. sheets.Select(static it =>
                    TableFile.From(it.Text).Tables[0] with
                    {
                        Sheet = it.Name,
                        IsDelimited = false,
                    }
                ),
            ]
        );

    public static RosterVerdict Check(
        string text,
        TableChoices? choices = null,
        StoredRoster? stored = null,
        Actor? actor = null
    ) => Check(TableFile.From(text), choices ?? Branch, stored, actor);

    public static RosterVerdict Check(
        TableFile file,
        TableChoices? choices = null,
        StoredRoster? stored = null,
        Actor? actor = null
    )
    {
        var id = 0;
        var options = new RosterOptions(110_108, Today, () => $"b-n{++id}", () => $"m-{++id}")
        {
            Choices = choices ?? TableChoices.None,
            Actor = actor,
        };
        return RosterCheck.Run(file, stored ?? Book, options);
    }

    public static RosterPlan Good(this RosterVerdict verdict)
    {
        Assert.Empty(verdict.Problems.Select(static it => it.Sentence(chinese: false)));
        return verdict.Plan!;
    }

    /// <summary>Each new member as name, phone and day of joining.</summary>
    public static string[] People(this RosterVerdict verdict) =>
        [.. verdict.Good().Members.Select(static it => $"{it.Name} {it.Phone} {it.Joined:O}".Trim())];

    /// <summary>Each new member as name and the path of their organisation below the root.</summary>
    public static string[] Places(this RosterVerdict verdict)
    {
        var nodes = Book
            .Nodes.Select(static it => (it.Id, it.Name, it.Path))
            .Concat(verdict.Good().Nodes.Select(static it => (it.Id, it.Name, it.Path)))
            .ToDictionary(static it => it.Id);
        return
        [
            .. verdict.Plan!.Members.Select(it =>
                $"{it.Name} {string.Join('/', nodes[it.Node].Path.Split('/')[2..^1].Select(id => nodes[id].Name))}"
            ),
        ];
    }

    public static TableNote Note(this TablePreview preview, string kind) =>
        Assert.Single(preview.Notes, it => it.Kind == kind);

    public static string[] Unread(this SheetPreview sheet) =>
        [.. sheet.Columns.Where(static it => it.Field is null).Select(static it => it.Heading)];
}
