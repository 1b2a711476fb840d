namespace Bench.Releases;

/// <summary>One thing that a program can rely on, such as a route, a field of its answer or a flag.</summary>
/// <param name="Subject">Such as <c>GET /api/me</c>, <c>method Mute</c> or <c>command run</c>.</param>
/// <param name="Path">Begins with <c>takes</c> or <c>gives</c>; empty for the subject itself.</param>
/// <param name="Types">With | between them.</param>
/// <param name="Always">A caller must send it, or the hub never leaves it out.</param>
/// <param name="Values">Of an enumeration, with | between them.</param>
internal sealed record Term(string Subject, string Path, string Types = "", bool Always = false, string Values = "")
{
    public const string Takes = "takes",
        Gives = "gives",
        Any = "any";

    public string Name => $"{Subject} {Path}".TrimEnd();

    public bool IsInput => Path.StartsWith(Takes, StringComparison.Ordinal);

    /// <summary>The names of what it is a part of, the nearest first.</summary>
    public IEnumerable<string> Owners =>
        Path.Index()
            .Where(static it => it.Item is '.' or '[')
            .Reverse()
            .Select(it => $"{Subject} {Path[..it.Index]}")
            .Concat(Path.Length > 0 ? [Subject] : []);
}

/// <summary>All that programs can rely on in one build of the hub, and what another build breaks of it.</summary>
internal sealed class Contract(IEnumerable<Term> terms)
{
    private readonly Dictionary<string, Term> _terms = terms
        .GroupBy(static it => it.Name)
        .ToDictionary(
            static same => same.Key,
            static same =>
                same.First() with
                {
                    Types = string.Join('|', same.SelectMany(static it => Parts(it.Types)).Distinct().Order()),
                }
        );

    public IEnumerable<Term> Terms => _terms.Values;

    public Term? this[string name] => _terms.GetValueOrDefault(name);

    public static Contract Parse(IEnumerable<string> lines)
    {
        var subject = "";
        return new Contract(
            lines.Select(line =>
                line.Split('\t') is ["", var path, var types, var always, .. var values]
                    ? new Term(subject, path, types, always == "always", string.Concat(values))
                    : new Term(subject = line, "")
            )
        );
    }

    /// <summary>Each subject, and below it a line for each of its terms.</summary>
    public IEnumerable<string> Lines() =>
        Terms
            .OrderBy(static it => it.Subject, StringComparer.Ordinal)
            .ThenBy(static it => it.Path, StringComparer.Ordinal)
            .Select(static it =>
                it.Path == ""
                    ? it.Subject
                    : $"\t{it.Path}\t{it.Types}\t{(it.Always ? "always" : "maybe")}\t{it.Values}".TrimEnd()
            );

    /// <summary>
    /// One line for each thing that a program written against this contract would miss in the later one.
    /// </summary>
    public string[] BrokenBy(Contract later)
    {
        var changed =
            from term in Terms
            let how = HowBroken(term, later[term.Name])
            where how is not null && term.Owners.All(owner => later[owner] is not null)
            select $"{term.Name} {how}";
        var demanded = later.Terms.Where(IsNewDemand).Select(static term => $"{term.Name} is new and required");
        return [.. changed.Concat(demanded).Order(StringComparer.Ordinal)];
    }

    private static string? HowBroken(Term was, Term? now)
    {
        if (now is null)
        {
            return "is removed";
        }

        if (!(was.IsInput ? Covers(now.Types, was.Types) : Covers(was.Types, now.Types)))
        {
            return $"was {was.Types} and is {now.Types}";
        }

        if (now.Values != "" && Parts(was.Values).Except(Parts(now.Values)).ToArray() is [_, ..] lost)
        {
            return $"has lost {string.Join(", ", lost)}";
        }

        return (was.IsInput, was.Always, now.Always) switch
        {
            (true, false, true) => "has become required",
            (false, true, false) => "may be absent",
            _ => null,
        };
    }

    // What is required inside a new optional part asks nothing of a caller who doesn't know that part.
    private bool IsNewDemand(Term term) =>
        term is { IsInput: true, Always: true } && this[term.Name] is null && this[term.Owners.First()] is not null;

    private static bool Covers(string wide, string narrow) =>
        wide == Term.Any
        || Parts(narrow)
            .All(type => Parts(wide).Contains(type) || (type == "integer" && Parts(wide).Contains("number")));

    private static string[] Parts(string list) => list.Split('|', StringSplitOptions.RemoveEmptyEntries);
}
