using System.Data.Common;

namespace Platform.Organisation;

/// <summary>
/// What a file changes about people who are on the roster already. An empty cell erases nothing. The officer changes only
/// what they could change by hand; the rest stays, and the preview says why.
/// </summary>
internal sealed class RosterUpdates(RosterOptions options, RosterTree tree, RosterMatches matches, TableReading reading)
{
    /// <summary>
    /// For so long a wrong branch or category is a mistake of the import. Later it takes a transfer or a vote.
    /// </summary>
    public const int MistakeDays = 30;

    public List<RosterUpdate> Found { get; } = [];

    /// <summary>Answers the person as they will be.</summary>
    public RosterPerson Take(ListedPerson line, RosterPerson was)
    {
        // Even whether the line differs from their file would say what it holds.
        if (options.Withheld.Contains(was.Actor.Member))
        {
            reading.Note(
                "kept-withheld",
                "{n} 人已在名册上但不向你公开，资料不更改；请由其所在支部修改",
                "People who are on the roster but hide from you stay as they are, and their own branch can change them: {n}"
            );
            return was;
        }

        var now = Grouped(line, Standing(line, Particulars(line, was))) with
        {
            Kept = KeptValue.Merged(was.Kept, line.Kept),
        };
        if (now == was)
        {
            reading.Note(
                "unchanged",
                "{n} 人已在名册上，资料不变",
                "People who are on the roster already and stay as they are: {n}"
            );
            return was;
        }

        (string Label, string? Was, string? Now)[] fields =
        [
            ("姓名", was.Actor.Name, now.Actor.Name),
            ("手机号", was.Phone, now.Phone),
            ("入党日期", was.Joined?.Text(), now.Joined?.Text()),
            ("转入日期", was.Arrived?.Text(), now.Arrived?.Text()),
            ("转正日期", was.Confirmed?.Text(), now.Confirmed?.Text()),
            ("工号", was.StaffNumber, now.StaffNumber),
            ("部门", was.Department, now.Department),
            ("类别", RosterWords.Get(was.Actor.Category), RosterWords.Get(now.Actor.Category)),
            ("组织关系", RosterWords.Get(was.Actor.Relation), RosterWords.Get(now.Actor.Relation)),
            ("所在组织", tree[was.Actor.Node]?.Name, tree[now.Actor.Node]?.Name),
            .. now.Kept.Select(it =>
                (it.Heading, was.Kept.FirstOrDefault(old => old.Heading == it.Heading)?.Text, (string?)it.Text)
            ),
        ];
        var differences = fields
            .Where(static it => it.Was != it.Now)
            .Select(static it => $"{it.Label} {it.Was ?? "—"} → {it.Now}");
        reading.Note(
            "updates",
            "更新 {n} 人的资料",
            "People who are updated: {n}",
            $"{was.Actor.Name}：{string.Join("；", differences)}"
        );
        Found.Add(new RosterUpdate(was, now));
        return now;
    }

    /// <summary>
    /// Part of the import's transaction, once relations are in order and before its posts are written.
    /// </summary>
    /// <exception cref="RosterConflictException">Somebody has changed one of the people since the check.</exception>
    public static async Task WriteAsync(
        HubDatabase database,
        DbTransaction transaction,
        RosterPlan plan,
        RosterAct act,
        DateTimeOffset at
    )
    {
        var officer = act.Actor == RosterAct.Hub.Actor ? null : act.Actor;
        var changes = plan.Past.Store(act.Actor, at);
        foreach (var (was, now) in plan.Updates)
        {
            var member = was.Actor.Member;
            changes.Must(
                $"""
                update member set name = {now.Actor.Name}, phone = {now.Phone}, joined_on = {now.Joined},
                    staff_number = {now.StaffNumber},
                    department = {now.Department}, arrived_on = {now.Arrived}, confirmed_on = {now.Confirmed}
                    {(now.Phone == was.Phone ? (Sql)$"" : $", phone_by = {officer}, phone_at = {at}")}
                    {(now.StaffNumber == was.StaffNumber ? (Sql)$"" : $", staff_by = {officer}, staff_at = {at}")}
                where id = {member} and version = {was.Version} and name = {was.Actor.Name}
                    and coalesce(phone, '') = {was.Phone ?? ""}
                """
            );
            if (
                (now.Actor.Node, now.Actor.Category, now.Actor.Relation)
                != (was.Actor.Node, was.Actor.Category, was.Actor.Relation)
            )
            {
                changes.Write(
                    new StandingChange(
                        member,
                        was.Version,
                        now.Actor.Node,
                        now.Actor.Category,
                        now.Actor.Relation,
                        at,
                        "correction",
                        act.Command?.Id ?? "",
                        act.Actor
                    )
                );
            }
        }

        var added = plan.Members.Select(static it => it.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var office in plan.Offices.Where(it => !added.Contains(it.Member)))
        {
            changes.Then(Promotion.Get(office.Member, office.Node, office.Role));
        }

        foreach (var row in changes.Rows)
        {
            var (text, values) = row.Named();
            if (
                await transaction.Connection!.ExecuteAsync(database.Dialect(text), values, transaction) == 0
                && row.MustChange
            )
            {
                throw new RosterConflictException(isTree: false);
            }
        }
    }

    private RosterPerson Particulars(ListedPerson line, RosterPerson was)
    {
        var actor = options.Actor;
        var wanted = was with
        {
            Actor =
                TableText.Tidy(line.Name) == TableText.Tidy(was.Actor.Name)
                    ? was.Actor
                    : was.Actor with
                    {
                        Name = line.Name,
                    },
            Phone = line.Phone ?? was.Phone,
            // A month does not replace a day in it.
            Joined =
                line.Joined is { } date && !(was.Joined >= date.First && was.Joined <= date.Last)
                    ? date.First
                    : was.Joined,
            // A day after their entry is that of a transfer, which Hub has seen.
            Arrived =
                line.Arrived is { } came
                && came.First <= was.EnteredOn
                && !(was.Arrived >= came.First && was.Arrived <= came.Last)
                    ? came.First
                    : was.Arrived,
            Confirmed =
                line.Confirmed is { } day && !(was.Confirmed >= day.First && was.Confirmed <= day.Last)
                    ? day.First
                    : was.Confirmed,
            StaffNumber = line.StaffNumber ?? was.StaffNumber,
            Department = line.Department ?? was.Department,
        };
        if (wanted.Joined > wanted.Confirmed && (wanted.Joined, wanted.Confirmed) != (was.Joined, was.Confirmed))
        {
            wanted = Keep(
                wanted with
                {
                    Joined = was.Joined,
                    Confirmed = was.Confirmed,
                },
                "days",
                "入党日期会晚于转正日期，请把两个日期都写上",
                "they would have joined after their 转正, so the table needs both days"
            );
        }

        if (actor is null || AccountRules.AuthorizeCode(actor, was.Actor) is null)
        {
            if (actor is not null && was.IsInUse && wanted.Phone != was.Phone)
            {
                return Keep(
                    wanted with
                    {
                        Phone = was.Phone,
                    },
                    "phone-in-use",
                    "账号已在使用，手机号请在名册里修改，由本人或另一位干部确认",
                    "their account is in use, so the phone is changed on the roster and confirmed by them or a second officer"
                );
            }

            // A phone that two people have signs in neither.
            return
                actor is not null
                && wanted.Phone != was.Phone
                && matches
                    .WithPhone(wanted.Phone!)
                    .Any(other =>
                        other.Actor.Member != actor.Member
                        && other.Actor.Offices.Length > 0
                        && AccountRules.AuthorizeCode(actor, other.Actor) is not null
                    )
                ? Keep(
                    wanted with
                    {
                        Phone = was.Phone,
                    },
                    "phone-taken",
                    "新手机号是另一位干部的",
                    "the new phone is an officer's"
                )
                : wanted;
        }

        if (wanted.StaffNumber != was.StaffNumber)
        {
            reading.Problems.Add(RosterProblem.StaffNumberRight(line.At.Line) with { Sheet = line.At.Sheet });
        }

        var allowed = was with { Department = wanted.Department, StaffNumber = wanted.StaffNumber };
        return wanted == allowed
            ? wanted
            : Keep(
                allowed,
                "above",
                "你本人以及同级或上级干部的姓名、手机号和入党日期，要由本人申请更正",
                "your own name, phone and day of joining, and those of officers beside or above you, take a request for a correction"
            );
    }

    private RosterPerson Standing(ListedPerson line, RosterPerson person)
    {
        var was = person.Actor;
        var moves = line.IsPlaced && !line.IsHomeOf(was);
        var now = was with
        {
            Category =
                line.SaysCategory
                && !(line.CategorySource == CategorySource.Inferred && RosterWords.HasJoined(was.Category))
                    ? line.Category
                    : was.Category,
            Relation = line.SaysRelation ? line.Relation : was.Relation,
            Node = moves ? line.Node.Id : was.Node,
            Path = moves ? line.Node.Path : was.Path,
        };
        var isMistake = person.Version == 0 && person.EnteredOn >= options.Today.AddDays(-MistakeDays);
        return now == was
            ? !line.IsPlaced && !was.Path.StartsWith(line.Branch.Path, StringComparison.Ordinal)
                ? Keep(
                    person,
                    "elsewhere",
                    "他们已在别的组织的名册上，不会调过来",
                    "they are on another organisation's roster and are not moved"
                )
                : person
            : options.Actor is { } actor
            && (
                DataRights.AuthorizeCorrection(actor, was.Member, tree[was.Node]!.Kind, was.Path, standing: true)
                ?? DataRights.AuthorizeStanding(actor, line.Node.Kind, now.Path)
            )
                is not null
                ? Keep(
                    person,
                    "standing",
                    "类别、组织关系和所在组织要由上级组织更改",
                    "category, relation and organisation are changed by the level above"
                )
                : was.Offices.Length > 0
                    ? Keep(
                        person,
                        "office",
                        "担任职务期间，类别、组织关系和所在组织不随导入更改",
                        "an import changes no standing of somebody who holds a post"
                    )
                    : moves && !isMistake
                        ? Keep(person, "transfer", "换支部请办理组织关系转接", "a change of branch takes a transfer")
                        : Rights.NeedsVote(was.Category, now.Category) && !isMistake
                            ? Keep(
                                person,
                                "vote",
                                "接收和转正要经支部大会表决",
                                "an admission or a confirmation takes a vote"
                            )
                            : person with
                            {
                                Actor = now,
                            };
    }

    // No vote hangs on a group, so the branch changes it at any time.
    private RosterPerson Grouped(ListedPerson line, RosterPerson person)
    {
        var was = person.Actor;
        if (line.Node == line.Branch || was.Node == line.Node.Id || !line.IsHomeOf(was))
        {
            return person;
        }

        return was.Node != line.Branch.Id && was.Offices.Any(it => it.Node == was.Node)
            ? Keep(person, "group", "请先免去其在原党小组的职务", "their post in the present group has to end first")
            : person with
            {
                Actor = was with { Node = line.Node.Id, Path = line.Node.Path },
            };
    }

    private RosterPerson Keep(RosterPerson person, string kind, string zh, string en)
    {
        reading.Note(
            $"kept-{kind}",
            $"{{n}} 人与表格不同之处没有更改：{zh}",
            $"People who differ from the table and stay so, as {en}: {{n}}",
            person.Actor.Name
        );
        return person;
    }
}
