namespace Modules.Supervision;

/// <summary>The first chapters of a handbook: the committee, the groups, the roster and its changes.</summary>
internal sealed class PeopleChapters(WordWriter word, Handbook book, HubCalendar calendar)
{
    private const int ColumnsToATable = 4;

    private static string Inferred => "（当天的名册未记录，按已登记的转入、离开日期推算）";

    public static string NameOf(Handbook book, string member, string name) =>
        name.Length == 0 ? RollTable.Withheld : NamesakeHint.Name(name, book.Namesakes.GetValueOrDefault(member));

    public void Write()
    {
        word.Chapter("支部委员会", onNewPage: true);
        Committee();
        word.Chapter("党小组", onNewPage: false);
        Groups();
        word.Chapter("党员名册", onNewPage: true);
        Roster();
        word.Chapter("党员变动", onNewPage: false);
        Changes();
    }

    private void Committee()
    {
        // A post that came with the roster has no start but the day of the import.
        string[][] rows =
        [
            .. book
                .Posts.Where(it => it.Node == book.Branch.Id)
                .OrderBy(static it => !Rights.IsOfficer(it.Role))
                .ThenBy(static it => it.Role)
                .Select(it =>
                    new[]
                    {
                        RosterPost.Word(it.Role) + (IsOnCommittee(it.Member) ? "" : "（非委员）"),
                        NameOf(book, it.Member, it.Name),
                        it.BeganOn?.InFigures()
                            ?? (it.Since > it.Until ? "未记录" : $"{calendar.DateOf(it.Since).InFigures()}登记"),
                        it.Until is { } until ? calendar.DateOf(until).InFigures() : "",
                    }
                ),
        ];
        word.TableOr(
            "没有登记委员。",
            [new("职务", 22), new("姓名", 30), new("任职时间", 26), new("任期至", 22)],
            rows
        );
    }

    private void Groups()
    {
        string[][] rows =
        [
            .. book
                .Roster.Where(static it => it.Group.Length > 0)
                .GroupBy(static it => (it.Node, it.Group))
                .OrderBy(static it => UnitOrder.KeyOf(it.Key.Group), StringComparer.Ordinal)
                .Select(group =>
                    new[]
                    {
                        group.Key.Group,
                        string.Join(
                            '、',
                            book.Posts.Where(it => it.Node == group.Key.Node && IsHeld(it))
                                .Select(it => NameOf(book, it.Member, it.Name))
                        ),
                        $"{group.Count()}",
                        string.Join('、', group.Select(it => NameOf(book, it.Member, it.Name))),
                    }
                ),
        ];
        word.TableOr(
            "没有划分党小组。",
            [new("党小组", 20), new("组长", 15), new("人数", 9), new("成员", 56, IsText: true)],
            rows
        );
    }

    private bool IsOnCommittee(string member) =>
        book.Posts.Any(it => it.Member == member && it.Node == book.Branch.Id && Rights.IsOfficer(it.Role));

    private bool IsHeld(HandbookPost post) => post.Until is not { } until || calendar.DateOf(until) >= book.RosterDay;

    private void Roster()
    {
        var counts = book
            .Roster.CountBy(static it => it.Category)
            .OrderBy(static it => !Rights.IsPartyMember(it.Key))
            .ThenByDescending(static it => it.Value);
        word.Text(
            WordStyle.Note,
            (
                book.SeenFrom is { } seen && seen > book.RosterDay
                    ? $"据{WordText.Date(seen)}的名册，不含{WordText.Date(book.RosterDay)}以后入党的{Inferred}"
                    : $"截至{WordText.Date(book.RosterDay)}"
            )
                + $"，共{book.Roster.Length}人"
                + string.Concat(counts.Select(static it => $"，{RosterWords.Get(it.Key)}{it.Value}人"))
                + "。"
        );
        word.Table(
            [new("序号", 8), new("姓名", 20), new("类别", 16), new("入党日期", 20), new("党小组", 19), new("部门", 17)],
            book.Roster.Select(
                (it, at) =>
                    new[]
                    {
                        $"{at + 1}",
                        NameOf(book, it.Member, it.Name),
                        RosterWords.Get(it.Category) + (it.Relation == Relation.Registered ? "" : "（非在册）"),
                        it.JoinedOn?.InFigures() ?? "",
                        it.Group,
                        it.Department ?? "",
                    }
            )
        );
        if (book.Roster.Any(static it => it.Path.Length == 0))
        {
            word.Text(WordStyle.Note, "此后已离开本支部或不公开的党员，入党日期和部门下载人无权查看，未收入。");
        }

        FurtherColumns();
    }

    /// <summary>转正日期 and whatever else the office's roster had, a few columns to a table.</summary>
    private void FurtherColumns()
    {
        var columns = new List<(string Heading, Func<HandbookPerson, string> Text)>();
        if (book.Roster.Any(it => it.ConfirmedOn <= book.RosterDay))
        {
            columns.Add(("转正日期", it => it.ConfirmedOn <= book.RosterDay ? it.ConfirmedOn.Value.InFigures() : ""));
        }

        foreach (
            var heading in book
                .KeptColumns.Values.OrderByDescending(static it => it.Length)
                .SelectMany(static it => it)
                .Select(static it => it.Heading)
                .Distinct()
        )
        {
            columns.Add(
                (heading, it =>
                    book.KeptColumns.GetValueOrDefault(it.Member, [])
                        .Where(value => value.Heading == heading)
                        .Select(static value => value.Text)
                        .FirstOrDefault("")
                )
            );
        }

        foreach (var some in columns.Chunk(ColumnsToATable))
        {
            word.Text(WordStyle.Note, "党员名册（续）");
            word.Table(
                [new("序号", 8), new("姓名", 20), .. some.Select(it => new WordColumn(it.Heading, 72 / some.Length))],
                book.Roster.Select(
                    string[] (person, at) =>
                        [$"{at + 1}", NameOf(book, person.Member, person.Name), .. some.Select(it => it.Text(person))]
                )
            );
        }
    }

    private static string Words(HandbookChange change) =>
        change switch
        {
            { Kind: PeopleChangeKind.Came, Place: { Length: > 0 } from } => $"从{from}转入",
            { Kind: PeopleChangeKind.Left, Place: { Length: > 0 } to } => $"转往{to}",
            _ => change.What,
        };

    private void Changes()
    {
        string[][] rows =
        [
            .. book
                .Ledgers.SelectMany(static it => it.Transfers)
                .Select(it =>
                    new[]
                    {
                        calendar.DateOf(it.At).InFigures(),
                        NameOf(book, it.Member, it.Name),
                        it.Came ? $"从{it.From}转入" : $"转往{it.To}",
                    }
                )
                .Concat(
                    book.Changes.Select(it => new[] { it.Day.InFigures(), NameOf(book, it.Member, it.Name), Words(it) })
                )
                .OrderBy(static it => it[0], StringComparer.Ordinal),
        ];
        var unseen = book.SeenFrom is { } seen
            ? $"{WordText.Date(seen)}启用系统，此前的变动除已补登的以外未记录。"
            : null;
        word.TableOr(
            unseen ?? "这段时间没有变动。",
            [new("日期", 20), new("姓名", 25), new("变动", 55, IsText: true)],
            rows
        );
        if (unseen is not null && rows.Length > 0)
        {
            word.Text(WordStyle.Note, unseen);
        }
    }
}
