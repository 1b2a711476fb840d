using Dapper;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;

namespace Bench.Past;

/// <summary>
/// A signed meeting a week in each branch, and six gatherings of everybody a year with a round of opinions. Of a hundred people, 85
/// come and 5 are excused.
/// </summary>
internal sealed class PastMeetings(PastWriter writer, DateTimeOffset today)
{
    private const int Weeks = 52;
    private const int WeeksBetweenAssemblies = 9;
    private const int BranchMessages = 40;
    private const int AssemblyMessages = 3_000;
    private const int Opinions = 3_000;
    private const long Length = 3_600_000;

    /// <summary>The default retention, in years, of texts and of the times of coming and going.</summary>
    private const int TextYears = 3,
        MarkYears = 1;

    private static readonly (GatheringType Type, string Topic, string Duty)[] Kinds =
    [
        (GatheringType.ThemeDay, "岗位建功交流", "themeDay"),
        (GatheringType.Flash, "本周安全提醒", ""),
        (GatheringType.BranchMeeting, "通报支部工作", "branchMeeting"),
        (GatheringType.Lesson, "学习支部工作条例", "lesson"),
    ];

    private static readonly string[] Subjects = ["末班车", "食堂", "宿舍", "托管班", "停车位", "培训", "体检", "排班"];
    private static readonly string[] Wishes =
    [
        "再晚半小时",
        "多开一个",
        "请先修好",
        "改成按月登记",
        "应该公示",
        "想有人管",
    ];
    private static readonly string[] Texts =
    [
        .. from subject in Subjects from wish in Wishes select $"{subject}{wish}，夜班的同志都这么说。",
    ];

    private IReadOnlyList<Host> _hosts = [];

    /// <summary>From 0 to 99 for the person <c>p</c> in the meeting <c>g</c>.</summary>
    internal static Sql Lot => $"((p.nth * 37 + g.week * 11) % 100)";

    internal static Sql Came => $"{Lot} < 85";

    internal static Sql Invited =>
        $"""
            past_meeting g join past_member p on p.branch = g.branch and p.since < g.at
            """;

    public async Task PrepareAsync()
    {
        _hosts = await writer.Database.Query<Host>(
            $"""
            select n.id, n.path, n.name, m.id as secretary, m.name as secretary_name,
                case when n.parent is null then 1 else 0 end as is_root
            from node n join office o on o.node = n.id and o.role = 'Secretary' and o.ended_at is null join member m on m.id = o.member
            where n.id in (select branch from past_member) or (n.parent is null and n.kind = 'Committee') order by n.id
            """
        );
        // A gathering of everybody has a row for each branch, and leads in one of them.
        await writer.Execute(
            $"""
            create table past_meeting (id text, branch text, leads bigint, node text, path text, name text, secretary text,
                secretary_name text, type text, topic text, duty text, week bigint, at bigint, day text, moment text, ending text,
                messages bigint, place_key text, serial bigint);
            create index past_meeting_id on past_meeting (id, branch);
            create table past_text (nth bigint primary key, text text, keys text)
            """
        );
        await writer.InsertAsync(
            "past_text",
            "nth, text, keys",
            Texts.Select(
                (text, nth) =>
                    new object?[]
                    {
                        nth,
                        text,
                        Keys(
                            SearchWords
                                .KeysOf(Folded.Whole(text).Text)
                                .Append(SearchIndex.KeyOf(SearchIndex.Gatherings))
                                .Distinct()
                        ),
                    }
            )
        );
    }

    /// <summary>The year stays in <c>past_meeting</c> until the next one.</summary>
    public async Task HoldYearAsync(int ago)
    {
        await writer.Execute($"delete from past_meeting");
        await writer.InsertAsync(
            "past_meeting",
            "id, branch, leads, node, path, name, secretary, secretary_name, type, topic, duty, week, at, day, moment, ending, messages, place_key, serial",
            Enumerable.Range((ago - 1) * Weeks, Weeks).Reverse().SelectMany(MeetingsOf)
        );
        await writer.Execute($"analyze past_meeting");
        await AttendAsync(ago);
        await TalkAsync(hasText: ago <= TextYears);
        await SignAsync();
        await (ago <= TextYears ? AskAsync() : Task.CompletedTask);
    }

    private IEnumerable<object?[]> MeetingsOf(int week)
    {
        var (start, root) = (today.AddDays((-7 * week) - 4).AddHours(9), _hosts.Single(static it => it.IsRoot));
        Host[] branches = [.. _hosts.Where(static it => !it.IsRoot)];
        foreach (var (nth, branch) in branches.Index())
        {
            var kind = Kinds[(week + nth) % Kinds.Length];
            yield return Row(NewId(), branch, true, branch, kind, start.AddMinutes(3 * nth), BranchMessages, nth);
        }

        if (week % WeeksBetweenAssemblies == 1)
        {
            var (id, kind) = (NewId(), (GatheringType.Flash, "今年最该先办的一件实事", ""));
            foreach (var (nth, branch) in branches.Index())
            {
                yield return Row(id, branch, nth == 0, root, kind, start.AddDays(1), AssemblyMessages, branches.Length);
            }
        }

        object?[] Row(
            string id,
            Host branch,
            bool leads,
            Host host,
            (GatheringType Type, string Topic, string Duty) kind,
            DateTimeOffset at,
            int messages,
            int serial
        ) =>
            [
                id,
                branch.Id,
                leads,
                host.Id,
                host.Path,
                host.Name,
                host.Secretary,
                host.SecretaryName,
                kind.Type,
                kind.Topic,
                kind.Duty,
                week,
                at,
                HubCalendar.Usual.DateOf(at),
                $"{at:O}",
                $"{at.AddMilliseconds(Length):O}",
                messages,
                Keys([SearchIndex.KeyOf(host.Id)]),
                serial,
            ];

        static string NewId() => $"g-{Guid.NewGuid():N}"[..24];
    }

    private async Task AttendAsync(int ago)
    {
        await writer.Execute(
            $"""
            insert into gathering (id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name, opens_at,
                summoned_at, state, opened_at, closes_at, closed_at, slow_seconds, epoch, head, fence, alive_at, frozen, chaired,
                duties, folded_to, log_erased_at)
            select id, node, path, name, 1, type, topic, 0, secretary, secretary_name, at, at, 'Signed', at, at + {Length},
                at + {Length}, 0, 'past', messages + 2, 1, at + {Length}, 1, 1, duty, case when {ago} > {MarkYears} then '~' end,
                case when {ago} > {TextYears} then at end
            from past_meeting where leads = 1 order by at
            """
        );
        await writer.Execute(
            $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
            select g.id, p.id, p.name, p.branch_name, p.category, p.relation, 1,
                case when p.category = 'Full' and p.relation = 'Registered' then 1 else 0 end
            from {Invited} order by g.at, p.id
            """
        );
        await writer.Execute(
            $"""
            insert into attendance_mark (gathering, member, inside, at)
            select g.id, p.id, 2 - n.nth, g.at + (n.nth - 1) * {Length}
            from {Invited} join past_number n on n.nth <= 2 where {Came} order by g.at, n.nth
            """
        );
        await writer.Execute(
            $"""
            insert into excuse (gathering, member, reason, excused_by, at)
            select g.id, p.id, '出差在外', p.id, g.at from {Invited} where {Lot} >= 95
            """
        );
        await writer.Execute(
            $"""
            update gathering as g set expected_count = {FigureQueries.CountExpected}, present_count = {FigureQueries.CountPresent},
                excused_count = {FigureQueries.CountExcused}, eligible_count = {FigureQueries.CountEligible}
            where id in (select id from past_meeting)
            """
        );
    }

    private async Task TalkAsync(bool hasText)
    {
        Sql said = $"""
            past_meeting g join past_number n on g.leads = 1 and n.nth <= g.messages
                join past_text t on t.nth = (n.nth * 7 + g.week + g.serial) % {Texts.Length}
            """;
        Sql searchId = $"(g.at + n.nth * 1000) * {1L << SearchUpdates.PlaceBits} + g.serial";
        await writer.Execute(
            $$"""
            insert into message (gathering, seq, kind, at, author, client_id, body)
            select g.id, n.nth + 1, 'Message', g.at + n.nth * 1000, coalesce(p.id, g.secretary), 'c-' || n.nth,
                case when {{hasText}} = 0 then {{LogPrivacy.Blank}}
                    else '{"authorName":"' || coalesce(p.name, g.secretary_name) || '","text":"' || t.text || '"}' end
            from {{said}} left join past_member p on p.branch = g.branch and p.seat = (n.nth * 3 + g.week) % 60 + 1
            order by g.at, n.nth
            """
        );
        await writer.Execute(
            $"""
            insert into message (gathering, seq, kind, at, body)
            select id, 1, 'Opened', at, {"{}"} from past_meeting where leads = 1
            union all select id, messages + 2, 'Closed', at + {Length}, {"{}"} from past_meeting where leads = 1
            """
        );
        await writer.Execute(
            $"insert into search_place (id, seq) select id, messages + 2 from past_meeting where leads = 1"
        );
        if (hasText && writer.IsSqlite)
        {
            await writer.Execute(
                $"insert into search_text (id, place, seq) select {searchId}, g.id, n.nth + 1 from {said} order by 1"
            );
            await writer.Execute(
                $"insert into search_keys (rowid, keys) select {searchId}, g.place_key || ' ' || t.keys from {said} order by 1"
            );
        }
        else if (hasText)
        {
            await writer.Execute(
                $"""
                insert into search_text (id, place, seq, keys)
                select {searchId}, g.id, n.nth + 1, cast(string_to_array(g.place_key || ' ' || t.keys, ' ') as integer[]) from {said}
                """
            );
        }
    }

    private async Task SignAsync()
    {
        Sql counts = $$"""
            '"counts":{"expected":' || m.expected_count || ',"present":' || m.present_count || ',"excused":' || m.excused_count || '}'
            """;
        Sql draft = $$"""
            '{' || {{counts}} || ',"openedAt":"' || h.moment || '","closedAt":"' || h.ending || '","decisions":[],"remarks":""'
            """;
        Sql people = $$"""
            select string_agg('{"member":"' || p.id || '","name":"' || p.name || '","capacity":0,"presence":'
                || case when {{Came}} then {{(int)Presence.Present}} when {{Lot}} >= 95 then {{(int)Presence.Excused}}
                    else {{(int)Presence.Absent}} end || ',"late":false,"leftEarly":false}', ',' order by p.name, p.id)
            from {{Invited}} where g.id = h.id
            """;
        await writer.Execute(
            $$"""
            insert into minutes (gathering, version, at, body)
            select h.id, 1, m.closed_at, {{draft}} || '}' from past_meeting h join gathering m on m.id = h.id where h.leads = 1
            """
        );
        await writer.Execute(
            $$"""
            insert into minutes (gathering, version, at, body, signed_by, signed_by_name, signed_at)
            select h.id, 2, m.closed_at,
                {{draft}} || ',"record":{' || {{counts}} || ',"people":[' || coalesce(({{people}}), '') || '],"quotes":[],"saysNotActivated":true}' || '}',
                h.secretary, h.secretary_name, m.closed_at
            from past_meeting h join gathering m on m.id = h.id where h.leads = 1
            """
        );
        await writer.Execute(
            $"""
            insert into held (gathering, node, host, kind, opened_at, closed_at, signed, valid, duties, expected, present, tallied)
            select h.id, h.node, h.node, h.type, h.at, m.closed_at, 1, 1, h.duty, m.expected_count, m.present_count, 0
            from past_meeting h join gathering m on m.id = h.id where h.branch = h.node
            """
        );
        await writer.Execute(
            $"""
            insert into duty_touch (id, subject, year, turn)
            select min(id), node, cast(substr(min(day), 1, 4) as bigint), 2 from past_meeting where branch = node group by node
            """
        );
        await writer.Execute(
            $"""
            insert into audit_entry (at, actor, action, subject, detail)
            select g.at + n.nth, g.secretary, case n.nth when 1 then 'gathering.summon' when 2 then 'gathering.close'
                else {MinutesActions.Sign} end, g.id, ''
            from past_meeting g join past_number n on g.leads = 1 and n.nth <= 3 order by 1
            """
        );
    }

    private async Task AskAsync()
    {
        await writer.Execute(
            $"""
            insert into opinion_round (gathering, number, request, seq, question, minutes, asked_by, opened_at, writing_ends_at,
                ends_at, stage, people, version)
            select id, 1, 'past', 1, topic, 10, secretary, at, at, at, {RoundStage.Published}, 9000, 0
            from past_meeting where leads = 1 and messages = {AssemblyMessages}
            """
        );
        await writer.Execute(
            $"""
            insert into opinion (gathering, id, round, text, batch, seen, judged, agreed, standing)
            select g.id, cast(1000000000000000 + n.nth as text), 1, t.text || '第' || n.nth || '班组。', 1, 30, 30,
                29 - n.nth * 28 / {Opinions}, n.nth
            from past_meeting g join past_number n on n.nth <= {Opinions} join past_text t on t.nth = n.nth % {Texts.Length}
            where g.leads = 1 and g.messages = {AssemblyMessages}
            """
        );
    }

    /// <summary>As the search index of this database spells them.</summary>
    private string Keys(IEnumerable<int> keys) =>
        string.Join(' ', keys.Select(key => writer.IsSqlite ? $"{key:x8}" : $"{key}"));

    [method: ExplicitConstructor]
    private sealed record Host(
        string Id,
        string Path,
        string Name,
        string Secretary,
        string SecretaryName,
        bool IsRoot
    );
}
