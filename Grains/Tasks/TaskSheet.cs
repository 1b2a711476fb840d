using System.Globalization;
using Grains.Gatherings;
using Grains.Organisation;
using Grains.Rules;
using Grains.Time;
using Storage;

namespace Grains.Tasks;

/// <summary>What is wrong in a line of a file.</summary>
public sealed record TaskSheetProblem(int Line, string Zh, string En);

/// <summary>What became of a file. With any problem, nothing was added.</summary>
/// <param name="Known">Measures that the book had already.</param>
public sealed record TaskImport(int Added, int Known, TaskSheetProblem[] Problems);

/// <summary>Reads a task book from a sheet, one measure a line. An empty area or task continues the one above, as merged cells do.</summary>
public sealed class TaskSheet(HubDatabase database, TaskService tasks, Proofs proofs, HubCalendar calendar, TimeProvider clock) : IFeature
{
    public static readonly string[] Columns = ["领域", "任务", "举措", "牵头组织", "牵头岗位", "配合岗位", "期限", "凭据", "目标"];
    private static readonly string[] English = ["area", "task", "measure", "organisation", "post", "support", "deadline", "proof", "target"];
    private static readonly string[] Needed = ["领域", "任务", "举措", "牵头岗位", "期限"];
    private const int ProblemsMost = 50;
    /// <summary>Files have empty lines, but not without end.</summary>
    private const int LinesMost = 4 * TaskService.MeasuresMost;

    public static readonly (string Word, Role Role)[] Posts =
    [
        ("书记", Role.Secretary), ("副书记", Role.Deputy), ("组织委员", Role.Organisation), ("宣传委员", Role.Publicity), ("纪检委员", Role.Discipline),
        ("委员", Role.CommitteeMember), ("党小组组长", Role.GroupLeader), ("党建指导员", Role.Instructor),
    ];

    /// <summary>What the column 凭据 may say.</summary>
    public IEnumerable<(string Word, ProofPlan Plan)> ProofWords =>
    [
        ("书面说明", new(ProofKind.Account)), ("成果", new(ProofKind.Results)), ("党务公开", new(ProofKind.Bulletins)), ("走访", new(ProofKind.Visits)),
        .. Proofs.Gatherings.Select(static it => (it.Kind.Word(), new ProofPlan(ProofKind.Gatherings, it.Kind.ToString()))),
        .. proofs.Ratios.Select(static it => (it.Zh, new ProofPlan(ProofKind.Ratio, it.Id))),
    ];

    public async Task<(Refusal? Refusal, TaskImport? Result)> Import(Actor by, TaskBook book, string? request, IEnumerable<RosterRow> rows)
    {
        RosterRow[] lines = [.. rows.Take(LinesMost + 1).Select(static it => it with { Cells = Array.ConvertAll(it.Cells, RosterText.Tidy) })];
        var heading = Array.FindIndex(lines, static line => Needed.All(name => PlacesIn(line)[Array.IndexOf(Columns, name)] >= 0));
        RosterRow[] filled = [.. lines.Skip(heading + 1).Where(static it => it.Cells.Any(static cell => cell.Length > 0))];
        if (lines.Length > LinesMost || filled.Length > TaskService.MeasuresMost || heading < 0 || filled.Length == 0)
        {
            return (heading < 0 || filled.Length == 0 ? Rulebook.TaskFile : Rulebook.TaskBookSize, null);
        }

        var nodes = await database.Query<NodeRow>($"select id, parent, kind, name, path from node where path >= {book.Path} and path < {Paths.End(book.Path)} and dissolved_at is null");
        var (names, paths, places) = (Names(book, nodes), nodes.ToDictionary(static it => it.Id, static it => it.Path), PlacesIn(lines[heading]));
        var (plans, problems) = (new List<MeasurePlan>(), new List<TaskSheetProblem>());
        foreach (var line in filled)
        {
            var plan = Plan([.. places.Select(place => line.Cells.ElementAtOrDefault(place) ?? "")], plans.LastOrDefault(), names);
            plans.Add(plan);
            if (tasks.Ask(plan, paths, calendar.DateOf(clock.Now())) is { } wrong)
            {
                problems.Add(wrong == Rulebook.TaskPost
                    ? new(line.Line, "找不到这个岗位或组织。同名的组织请写成“上级/组织”。", "The post or organisation was not found. Where two have one name, write “parent/organisation”.")
                    : new(line.Line, wrong.Zh, wrong.En));
            }
        }

        if (problems.Count > 0)
        {
            return (null, new TaskImport(0, 0, [.. problems.Take(ProblemsMost)]));
        }

        var (refusal, result) = await tasks.Add(by, book.Id, new AddMeasures(request, [.. plans]));
        return int.TryParse(result, CultureInfo.InvariantCulture, out var added) ? (null, new TaskImport(added, plans.Count - added, [])) : (refusal, null);
    }

    private static int[] PlacesIn(RosterRow heading) =>
        [.. Columns.Zip(English, (zh, en) => Array.FindIndex(heading.Cells, cell => cell == zh || cell.Equals(en, StringComparison.OrdinalIgnoreCase)))];

    /// <summary>An organisation goes by its name, or by its parent's and its own. No name at all means the book's.</summary>
    private static ILookup<string, string> Names(TaskBook book, IReadOnlyList<NodeRow> nodes)
    {
        var names = nodes.ToDictionary(static it => it.Id, static it => it.Name);
        return nodes.SelectMany(it => new[] { (it.Name, it.Id), (Name: $"{names.GetValueOrDefault(it.Parent ?? "")}/{it.Name}", it.Id) })
            .Append((Name: "", Id: book.Node)).ToLookup(static it => it.Name, static it => it.Id);
    }

    private static TaskPost Post(ILookup<string, string> names, string node, string role) =>
        names[node].ToArray() is [var id] && Posts.Where(it => it.Word == role || role.Equals(it.Role.ToString(), StringComparison.OrdinalIgnoreCase)).ToArray() is [var post]
            ? new TaskPost(id, post.Role) : new TaskPost("", default);

    private MeasurePlan Plan(string[] cells, MeasurePlan? above, ILookup<string, string> names) => new(
        cells[0].Length > 0 ? cells[0] : above?.Area, cells[1].Length > 0 || cells[0].Length > 0 ? cells[1] : above?.Task, cells[2], Post(names, cells[3], cells[4]),
        [.. cells[5].Split(['、', '；', ';', '，', ','], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(it => it.LastIndexOf('/') is var cut and >= 0 ? Post(names, it[..cut], it[(cut + 1)..]) : Post(names, cells[3], it))],
        RosterWords.ToDate(cells[6]), Proof(cells[7], cells[8]));

    private ProofPlan? Proof(string word, string target)
    {
        var plan = word.Length == 0 ? new ProofPlan(ProofKind.Account) : ProofWords.FirstOrDefault(it => it.Word == word).Plan;
        decimal? number = decimal.TryParse(target.TrimEnd('%', '％'), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value) && value < 10_000 ? value : null;
        // A cell formatted as a percentage holds 0.9 for 90 %.
        return plan?.Kind == ProofKind.Ratio ? plan with { Target = (int?)(number <= 1 && target[^1] is not ('%' or '％') ? number * 1_000 : number * 10) }
            : plan is null ? null : plan with { Target = target.Length == 0 ? 1 : number % 1 == 0 ? (int?)number : null };
    }
}
