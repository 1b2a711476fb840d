namespace Platform.Organisation;

/// <summary>The line of somebody who has left.</summary>
/// <param name="Words">Those of the line that say so.</param>
internal sealed record ListedLeaver(ListedPerson Line, TableRecord Row, string Words, TableDate Left, EndReason Why);

/// <summary>
/// Turns what a roster says about moves, returns and leavers into stays, once all of its people are known. A leaver who cannot
/// be told for certain to be somebody in another branch gets a record of their own.
/// </summary>
internal sealed class RosterPastReader(
    StoredRoster stored,
    RosterOptions options,
    RosterTree tree,
    TableReading reading
)
{
    private readonly List<(ListedPerson Line, RosterPerson Person)> _listed = [];
    private readonly List<PastStay> _stays = [];
    private readonly List<PastLeaver> _leavers = [];
    private readonly RosterFormerPosts _posts = new(stored, options, reading);
    private readonly ILookup<string, EarlierHome> _homes = stored.EarlierHomes.ToLookup(static it => it.Member);

    /// <param name="person">As they will be after the import.</param>
    public void Take(ListedPerson line, RosterPerson person)
    {
        if (line.Past is not null)
        {
            _listed.Add((line, person));
            _posts.Take(line, person.Actor.Member, left: null);
        }
    }

    /// <param name="leavers">Each with the organisation that they left.</param>
    /// <param name="listed">Everybody whom the file lists as present, as they will be.</param>
    public RosterPast Finish(
        IReadOnlyList<ListedLeaver> leavers,
        Func<IEnumerable<RosterPerson>> listed,
        RosterNumbers numbers
    )
    {
        var names = leavers
            .Select(static it => it.Line)
            .Concat(_listed.Select(static it => it.Line))
            .Select(static it => RosterMatches.Key(it.Name))
            .ToHashSet();
        if (names.Count == 0)
        {
            return RosterPast.None;
        }

        var inFile = listed()
            .Where(it => names.Contains(RosterMatches.Key(it.Actor.Name)))
            .ToDictionary(static it => it.Actor.Member);
        var people = inFile
            .Values.Concat(
                stored.People.Where(it =>
                    !inFile.ContainsKey(it.Actor.Member) && names.Contains(RosterMatches.Key(it.Actor.Name))
                )
            )
            .ToLookup(static it => RosterMatches.Key(it.Actor.Name));
        foreach (var leaver in leavers)
        {
            var namesakes = people[RosterMatches.Key(leaver.Line.Name)]
                .Where(it => RosterMatches.Compare(it, leaver.Line) is (> 0, _) or (_, 0));
            Place(leaver, [.. namesakes], inFile, numbers);
        }

        foreach (var (line, person) in _listed)
        {
            Return(line, person);
            Arrive(line, person, people[RosterMatches.Key(line.Name)]);
        }

        return new RosterPast(_stays, _posts.Finish(), _leavers, _posts.Starts);
    }

    /// <summary>A month means its last day, but not one on which they were in their next branch already.</summary>
    private DateOnly LastDay(TableDate left, DateOnly? next) =>
        new[]
        {
            left.Last,
            options.Today,
            !left.IsDay && next >= left.First ? next.Value.AddDays(-1) : left.Last,
        }.Min();

    private void Place(
        ListedLeaver leaver,
        List<RosterPerson> namesakes,
        Dictionary<string, RosterPerson> inFile,
        RosterNumbers numbers
    )
    {
        var line = leaver.Line;
        var continued = namesakes.FindAll(it => GoesOn(leaver, it));
        if (
            namesakes.Find(it => WasIn(it, line.Branch) && (!line.IsHomeOf(it.Actor) || continued.Contains(it))) is
            { } known
        )
        {
            _posts.Take(line, known.Actor.Member, LastDay(leaver.Left, known.Arrived));
            Report(line, "已经登记过离开", "Their departure is on record already");
        }
        else if (continued is [var person])
        {
            var last = LastDay(leaver.Left, person.Arrived);
            Add(new PastStay(person.Actor.Member, line.Node.Id, line.Arrived?.First, last), line.Name, line.Branch);
            _posts.Take(line, person.Actor.Member, last);
            var now = tree[person.Actor.Node]!.Name;
            Report(
                line,
                $"{last:O} 离开{line.Branch.Name} · 现在{now}",
                $"Left {line.Branch.Name} on {last:O} · now in {now}"
            );
        }
        else if (
            namesakes.Exists(it =>
                line.IsHomeOf(it.Actor)
                && (!inFile.ContainsKey(it.Actor.Member) || RosterMatches.Compare(it, line).Same > 0)
            )
        )
        {
            reading.Note(
                "left-but-listed",
                "表格表明 {n} 人已离开，他们却还在名册上。导入不会移出任何人，请在名册里登记离开",
                "People who have left, as the table says, but are on the roster. An import removes nobody, so end their membership there: {n}",
                line.Name
            );
            Report(line, "还在名册上，不作更改", "Is on the roster, and stays there");
        }
        else
        {
            AddLeaver(leaver, numbers);
            NoteNamesakes(leaver, namesakes);
        }
    }

    private void NoteNamesakes(ListedLeaver leaver, List<RosterPerson> namesakes)
    {
        var line = leaver.Line;
        var isInSister = namesakes.Exists(it =>
            tree[it.Actor.Node] is { } node
            && options.MayTouch(node)
            && !line.IsHomeOf(it.Actor)
            && (node.Kind == NodeKind.Group ? tree[node.Parent]! : node).Parent == line.Branch.Parent
        );
        if (isInSister && leaver.Why is EndReason.TransferredOut or EndReason.Other)
        {
            reading.Note(
                "leaver-namesake",
                "{n} 位已离开的人与别的支部里的人同名，按两个人导入。如果是同一个人，请先在那一行的备注里写上转到了哪个支部",
                "Leavers who have a namesake in another branch, and are imported as a second person. If it is the same one, first name that branch in the line's remark: {n}",
                line.Name
            );
        }
    }

    /// <summary>The leaver is this person, who has come back or is in another branch now.</summary>
    private bool GoesOn(ListedLeaver leaver, RosterPerson person)
    {
        var (line, left) = (leaver.Line, leaver.Left);
        if (
            tree[person.Actor.Node] is not { } node
            || !options.MayTouch(node)
            || LastDay(left, person.Arrived) >= person.EnteredOn
        )
        {
            return false;
        }

        if (line.IsHomeOf(person.Actor))
        {
            return person.Arrived > left.First;
        }

        var branch = node.Kind == NodeKind.Group ? tree[node.Parent]! : node;
        return leaver.Why is EndReason.TransferredOut or EndReason.Other
            && !(person.Arrived < left.First.FirstOfMonth())
            && (
                RosterMatches.Compare(person, line).Same > 0
                || (person.Arrived >= left.First && person.Arrived <= left.Last.AddDays(PastCells.LetterDays))
                || leaver.Row.Row.Cells.Any(it => it.Contains(branch.Name, StringComparison.Ordinal))
            );
    }

    private void AddLeaver(ListedLeaver leaver, RosterNumbers numbers)
    {
        var (line, last) = (leaver.Line, LastDay(leaver.Left, null));
        if (
            _leavers.Exists(it =>
                (it.Person.Name, it.Person.Node, it.Person.Joined, it.LastDay)
                == (line.Name, line.Node.Id, line.Joined?.First, last)
            )
        )
        {
            Report(line, "与前面的一行是同一个人", "Is the same person as in an earlier line");
            return;
        }

        if (numbers.Mint(line.Joined?.First ?? options.Today) is not { } number)
        {
            reading.Problems.Add(RosterProblem.NumbersSpent(line.At.Line) with { Sheet = line.At.Sheet });
            return;
        }

        // Without a phone or a 工号, which their record in another branch may need.
        var person = new RosterMember(
            options.MintMember(),
            number,
            line.Name,
            line.Category,
            line.Relation,
            line.Node.Id,
            line.Joined?.First,
            null,
            null,
            false
        )
        {
            Arrived = line.Arrived?.First,
            Confirmed = line.Confirmed?.First,
        };
        _leavers.Add(new PastLeaver(person, last, leaver.Why));
        _posts.Take(line, person.Id, last);
        reading.Note(
            "leavers",
            "{n} 人已经离开，不进名册，也没有账号；离开以前的会议仍算他们应到",
            "People who have left get no place on the roster and no account, but earlier meetings expect them: {n}",
            $"{line.Name}：{last:O} {leaver.Why.Word()}"
        );
        Report(
            line,
            $"{line.Branch.Name} · {last:O} {leaver.Why.Word()} · 不进名册",
            $"Left {line.Branch.Name} on {last:O} · not on the roster"
        );
    }

    private void Return(ListedPerson line, RosterPerson person)
    {
        if (
            line.Past!.EarlierStay is var (first, left)
            && left.Last.Year >= options.Today.Year - 1
            && IsNew(person, line.Branch, left)
        )
        {
            Add(
                new PastStay(person.Actor.Member, line.Node.Id, first, LastDay(left, line.Arrived?.First)),
                line.Name,
                line.Branch
            );
        }
    }

    /// <summary>They came from a branch that Hub has, and that has no leaver of their name.</summary>
    private void Arrive(ListedPerson line, RosterPerson person, IEnumerable<RosterPerson> namesakes)
    {
        if (line is not { Past.Origin: { } origin, Arrived.First: var came } || came.Year < options.Today.Year - 1)
        {
            return;
        }

        var named = tree.Named(RosterPath.Split(origin)[^1].Name)
            .FindAll(it => it.Parent == line.Branch.Parent && it.Id != line.Branch.Id);
        var last = came.AddDays(-1);
        if (
            named is [var branch]
            && RosterPath.IsBranch(branch.Kind)
            && IsNew(person, branch, new TableDate(last, last))
            && !namesakes.Any(it => WasIn(it, branch) || TreeRules.IsWithin(it.Actor.Path, branch.Path))
            && !_leavers.Exists(it =>
                it.Person.Name == line.Name && TreeRules.IsWithin(tree[it.Person.Node]!.Path, branch.Path)
            )
        )
        {
            Add(new PastStay(person.Actor.Member, branch.Id, null, last), line.Name, branch);
        }
    }

    private bool IsNew(RosterPerson person, RosterNode branch, TableDate left) =>
        left.Last < person.EnteredOn
        && !WasIn(person, branch)
        && !_stays.Exists(it =>
            it.Member == person.Actor.Member && TreeRules.IsWithin(tree[it.Node]!.Path, branch.Path)
        );

    /// <summary>Hub knows that they left the branch at some time. A change of group is no such thing.</summary>
    private bool WasIn(RosterPerson person, RosterNode branch) =>
        _homes[person.Actor.Member]
            .Any(it =>
                TreeRules.IsWithin(it.Path, branch.Path)
                && (it.Why is not null || !TreeRules.IsWithin(person.Actor.Path, branch.Path))
            );

    private void Add(PastStay stay, string name, RosterNode branch)
    {
        if (_stays.Exists(it => (it.Member, it.LastDay) == (stay.Member, stay.LastDay)))
        {
            return;
        }

        _stays.Add(stay.FirstDay > stay.LastDay ? stay with { FirstDay = null } : stay);
        reading.Note(
            "past-stays",
            "登记 {n} 段以前所在支部的经历",
            "Earlier times in a branch that are entered: {n}",
            $"{name}：{branch.Name}，至 {stay.LastDay:O}"
        );
    }

    private void Report(ListedPerson line, string zh, string en) =>
        reading
            .Showing(line.At.Sheet, line.At.Line)
            ?.Becomes(line.At.Line, new LineResult($"{line.Name} · {zh}", $"{line.Name} · {en}"));
}
