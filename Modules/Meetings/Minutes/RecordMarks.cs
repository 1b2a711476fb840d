using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A member's line in the record. Its field is <c>mark/MEMBER</c>.</summary>
/// <param name="Mark">The field's text: <c>Present</c>, <c>Late</c>, <c>LeftEarly</c>, <c>LateAndLeftEarly</c>, <c>Excused</c> or <c>Absent</c>. Empty where only counts were written down.</param>
public sealed record RecordLine(string Member, [property: NameOf("Member")] string Name, string Mark)
{
    public NamesakeHint? Namesake { get; init; }
}

/// <summary>
/// Attendance as part of the record. In a draft a mark changes at once. After the signature it waits in the working
/// copy for the correction and its reason.
/// </summary>
public sealed class RecordMarks(
    CommandRunner commands,
    HubDatabase database,
    MinutesRoll roll,
    OwnMarks marks,
    RecordQueries records,
    Backfills backfills,
    PastPeople past,
    IGrainFactory grains
) : IFeature
{
    /// <summary>In place of a member: everybody for whom the record has only counts. Its text is <c>Named</c>.</summary>
    public const string Others = "others";

    public const string Named = "Named";

    /// <summary>The mark that takes somebody out of a record whose day does not expect them.</summary>
    public const string NotExpected = "NotExpected";

    private const int PageSize = 1_000;
    private const string BeforeSigning = "签署前核对出勤";

    /// <summary>A 记录人 who is no officer does not learn who was absent.</summary>
    public static Refusal? Validate(Actor actor, GatheringSummary meeting) =>
        RecordEditing.Validate(actor, meeting)
        ?? (
            !PlanRules.MayArrange(meeting.Info, actor) ? RightRefusals.OfficerOnly
            : RosterScope.AuthorizeRoster(meeting.Info, actor) is { } hidden
            && !RosterScope.IsPreparingClerk(meeting.Info, actor)
                ? hidden
            : meeting.Terms.State == GatheringState.Open ? RecordRefusals.MarksLive
            : null
        );

    /// <summary>The lines that follow so many of the roster. Pages are cut by id, and each is in the order of names.</summary>
    public async Task<(RecordLine[] Lines, int? Next)> Page(GatheringSummary meeting, int after)
    {
        var (from, before) = (after == 0 ? "" : await IdAt(after), await IdAt(after + (long)PageSize));
        return from is null ? ([], null)
            : before is null ? (await Lines(meeting, $"member >= {from}"), null)
            : (await Lines(meeting, $"member >= {from} and member < {before}"), after + PageSize);

        Task<string?> IdAt(long offset) =>
            database.First<string>(
                $"select member from roster_line where gathering = {meeting.Info.Id} order by member limit 1 offset {offset}"
            );
    }

    /// <summary>With the marks that wait for a correction.</summary>
    /// <param name="members">A condition on the column <c>member</c>.</param>
    private async Task<RecordLine[]> Lines(GatheringSummary meeting, Sql members)
    {
        var typed = new RecordText([.. await records.Typed(meeting.Info.Id)]);
        var unmarked = meeting.IsCounted
            ? await database.Query<(string Member, string Name)>(
                $"select member, name from roster_line where gathering = {meeting.Info.Id} and unmarked = 1 and {members} order by name, member"
            )
            : [];
        string[] waitingFor = [.. typed.WaitingMarks.Select(static it => it.Member)];
        var added = waitingFor is []
            ? []
            : await database.Query<(string Member, string Name)>(
                $"""
                select member, name from (select id as member, name from member where id in {waitingFor}) m where {members} and not exists (
                    select 1 from roster_line r where r.gathering = {meeting.Info.Id} and r.member = m.member and 1 in (r.expected, r.unmarked))
                order by name, member
                """
            );
        RecordLine[] lines =
        [
            .. (await roll.GetAll(meeting, members))
                .Where(static it => it.Capacity == Capacity.Member)
                .Select(it => new RecordLine(
                    it.Member,
                    it.Name,
                    typed[RecordKeys.Mark + it.Member] is { Length: > 0 } waiting ? waiting : $"{OwnMarks.Find(it)}"
                )),
            .. unmarked
                .Concat(added)
                .Select(it => new RecordLine(it.Member, it.Name, typed[RecordKeys.Mark + it.Member])),
        ];
        return [.. lines.DistinctBy(static it => it.Member)];
    }

    internal async Task<Changes> Edit(
        Actor actor,
        GatheringSummary meeting,
        RecordField field,
        string was,
        DateTimeOffset now
    )
    {
        var (id, member) = (meeting.Info.Id, field.Key[RecordKeys.Mark.Length..]);
        if (Validate(actor, meeting) is { } refusal)
        {
            return refusal;
        }

        var fenced = await Fenced(id);
        var stored =
            member == Others
                ? new RecordText([.. await records.Typed(id)])[field.Key]
                : (await Lines(meeting, $"member = {member}")).FirstOrDefault()?.Mark;
        if (await CheckMark(meeting, member, field.Text, isListed: stored is not null) is { } unfit)
        {
            return unfit;
        }

        if (stored == field.Text)
        {
            return new Changes();
        }

        if ((stored ?? "") != was)
        {
            return RecordRefusals.Changed;
        }

        if (meeting.Terms.State == GatheringState.Signed)
        {
            return new Changes().Must(RecordQueries.Write(id, field, was, isSigned: true));
        }

        // Until it is signed, a 补录 is still being copied from paper.
        var reason = (await backfills.Get([id])).Count > 0 ? null : BeforeSigning;
        return fenced
            .Then(await Change(actor, meeting, field, [], reason, now))
            .AfterCommit(all => Reread(all, id).Ignore());
    }

    /// <summary>Makes the waiting marks count. True if there were any.</summary>
    internal async Task<(Refusal? Refusal, bool Changed)> Apply(Actor actor, GatheringSummary meeting, string reason)
    {
        var id = meeting.Info.Id;
        if (!(await records.Typed(id)).Any(static it => it.Is(RecordKeys.Mark)))
        {
            return (null, false);
        }

        var refusal = await commands.Run(actor.Member, Ids.New("r-"), $"marks {id}", async now =>
        {
            var changes = await Fenced(id);
            var waiting = (await records.Typed(id)).Where(static it => it.Is(RecordKeys.Mark)).ToList();
            string[] members = [.. waiting.Select(static it => it.Key[RecordKeys.Mark.Length..])];
            foreach (var field in waiting.OrderBy(static it => it.Key == RecordKeys.Mark + Others))
            {
                changes = changes
                    .Must(
                        $"delete from minutes_field where gathering = {id} and field = {field.Key} and text = {field.Text}"
                    )
                    .Then(await Change(actor, meeting, field, members, reason, now));
            }

            return changes;
        });
        await Reread(grains, id);
        return (refusal, true);
    }

    private async Task<Refusal?> CheckMark(GatheringSummary meeting, string member, string mark, bool isListed)
    {
        if (member == Others)
        {
            return mark == Named ? (await past.NameOthers(meeting, [])).Refusal : RecordRefusals.Mark;
        }

        var isAllowed = mark switch
        {
            NotExpected => isListed && (await past.NotExpected(meeting, [member])).Count > 0,
            "Present" or "Excused" or "Absent" => isListed
                || (meeting.IsEnteredLate && (await past.NotExpected(meeting, [member])).Count == 0),
            _ => false,
        };
        return isAllowed ? null : RecordRefusals.Mark;
    }

    private static Task Reread(IGrainFactory grains, string id) => grains.GetGrain<IGatheringGrain>(id).Reread();

    // The room counts the people for votes on paper, so one that has not heard of this must stop.
    private async Task<Changes> Fenced(string id)
    {
        var fence = await database.First<long>($"select fence from gathering where id = {id}");
        return new Changes().Must($"update gathering set fence = fence + 1 where id = {id} and fence = {fence}");
    }

    /// <param name="alongside">The members whose marks change in the same commit.</param>
    /// <param name="reason">Null: the member is not told.</param>
    private async Task<Changes> Change(
        Actor actor,
        GatheringSummary meeting,
        RecordField field,
        string[] alongside,
        string? reason,
        DateTimeOffset now
    )
    {
        var (id, member) = (meeting.Info.Id, field.Key[RecordKeys.Mark.Length..]);
        if (member == Others)
        {
            return new Changes()
                .TouchGathering(id)
                .Audit(MinutesActions.Mark, id, Others)
                .Then(await past.NameOthers(meeting, alongside));
        }

        var leaves = field.Text == NotExpected;
        var (was, wanted) = (
            await marks.Find(meeting, member),
            leaves ? MeetingMark.Absent : Enum.Parse<MeetingMark>(field.Text)
        );
        if (was == wanted && !leaves)
        {
            return new Changes();
        }

        var changes = new Changes()
            .TouchGathering(id)
            .Audit(MinutesActions.Mark, id, member)
            .Then(was is null && !leaves ? await past.Add(meeting, member) : new Changes())
            .Then(await marks.Correct(actor, Ids.New("mk-"), id, member, wanted, now));
        if (leaves)
        {
            changes.May($"delete from roster_line where gathering = {id} and member = {member}");
        }

        var note = new DecisionRecord(AmendmentKind.Attendance, $"{id}/marks", meeting.Info.Topic)
        {
            Word = $"{was}",
            Members = [member],
            Page = id,
        };
        return reason is null ? changes : changes.Then(note.By(actor, reason, now));
    }
}
