using Grains.Gatherings;
using Modules.Meetings;
using Modules.Study;
using static Platform.Core.GatheringType;

namespace Modules.Supervision;

/// <summary>
/// Proposes the duties of a gathering, and checks those that its signer confirms. Only a duty that the record names can
/// be confirmed.
/// </summary>
internal sealed class DutyProofs(
    HubDatabase database,
    GatheringJudge judge,
    DutyPolicies policies,
    ProceedingsQueries proceedings,
    RecordQueries records,
    HubCalendar calendar
) : IFeature, IMeetingDuties
{
    public async Task<DutyProof> Get(Actor actor, GatheringInfo info)
    {
        var (gathering, versions) = (await AsRecorded(info.Id), await policies.Versions());
        var day = calendar.DateOf(gathering.OpensAt);
        var (rules, offered) = (versions.Running(day), await Offered(gathering, versions));
        var rows = await judge.Judge(gathering with { Confirmed = string.Join(' ', offered) }, versions);
        var (chosen, turnout) = (gathering.Duties(rules), await judge.Turnout(gathering));
        return new DutyProof(
            [
                .. offered
                    .Select(id => rules.First(it => it.Id == id))
                    .Select(it => new DutyClaim(
                        it.Id,
                        it.Zh,
                        it.En,
                        chosen.Contains(it.Id),
                        rows.Exists(row => row.Serves(it.Id))
                    )),
            ],
            await database.First<int>(
                $"select count(*) from gathering g where g.id = {info.Id} and {Hours.KindOfGathering} = 'GroupStudy'"
            ) > 0,
            gathering.State == GatheringState.Signed,
            judge.IsLongEnough(gathering, versions),
            info.Type.IsCommittee() ? turnout.HasHalf : turnout.IsEnough,
            versions.ShortestMinutes(day, gathering.Duties),
            gathering.Host is Hosted.Above or Hosted.Club,
            await Kinds(actor, info, gathering)
        )
        {
            ForYear = CountedYear.Check(gathering.ForYear, day) is null ? gathering.ForYear : null,
            Day = day,
            IsYearly = YearlyMeetings.IsYearly(gathering.Type, gathering.Topic, AgendaOf(gathering, offered)),
        };
    }

    public async Task<DutyShortfall?> GetShortfallIfEnded(string gathering, DateTimeOffset now)
    {
        var (open, versions) = ((await judge.Find(gathering))!, await policies.Versions());
        var day = calendar.DateOf(open.OpensAt);
        var rules = versions.Running(day);
        var ended = open with { State = GatheringState.Signed, EndsAt = now };
        var (chosen, asIs) = (ended.Duties(rules), await judge.Judge(ended, versions));
        if (open.Host == Hosted.Virtual || CountsWith(asIs))
        {
            return null;
        }

        // What would be missed even after a whole day is missed for lack of people.
        var later = await judge.Judge(ended with { EndsAt = now.AddDays(1) }, versions);
        DutyClaim[] missed =
        [
            .. rules
                .Where(it => chosen.Contains(it.Id) && !asIs.Exists(row => row.Serves(it.Id)))
                .Select(static it => new DutyClaim(it.Id, it.Zh, it.En, Chosen: true, Proves: false)),
        ];
        var needsLength = chosen.Length == 0 || missed.Any(static it => Serving.NeedsLength(it.Id));
        return new DutyShortfall(
            missed,
            TooShort: needsLength && !judge.IsLongEnough(ended, versions),
            TooFew: !CountsWith(later),
            versions.ShortestMinutes(day, ended.Duties)
        );

        bool CountsWith(List<HeldGathering> rows) =>
            chosen.Length == 0
                ? rows.Exists(static row => row.Valid)
                : chosen.All(duty => rows.Exists(row => row.Serves(duty)));
    }

    /// <summary>
    /// Without a list, it keeps the duties it has. With another kind, it gets those that are proposed for that one.
    /// </summary>
    public async Task<(Refusal? Refusal, ServedDuties? Served)> Confirm(
        Actor actor,
        GatheringInfo info,
        GatheringType? kind,
        string[]? duties,
        int? forYear
    )
    {
        var (gathering, versions) = (await AsRecorded(info.Id), await policies.Versions());
        if (kind is { } other && other != gathering.Type)
        {
            if (!(await Kinds(actor, info, gathering)).Contains(other))
            {
                return (DutyRefusals.Kind, null);
            }

            gathering = gathering with { Type = other, Confirmed = null };
        }

        string[] chosen =
        [
            .. (duties ?? gathering.Duties(versions.Running(calendar.DateOf(gathering.OpensAt)))).Distinct(),
        ];
        var signed = info with
        {
            Type = gathering.Type,
            OpensAt = gathering.OpensAt,
            ForYear = forYear ?? gathering.ForYear,
        };
        var wrongYear = YearlyMeetings.CheckYear(signed, AgendaOf(gathering, chosen));
        if (wrongYear is not null && forYear is not null)
        {
            return (wrongYear, null);
        }

        // A meeting that is no longer a yearly one goes back to the year of its date.
        var served = new ServedDuties(gathering.Type, chosen) { ForYear = wrongYear is null ? signed.ForYear : null };
        return chosen.Length > Serving.Max ? (DutyRefusals.MaxDuties, null)
            : chosen.Except(await Offered(gathering, versions)).Any() ? (DutyRefusals.NotNamed, null)
            : (null, served);
    }

    public async Task<int> SignDays(DateOnly day, CancellationToken cancellation) =>
        (await policies.Versions(cancellation)).On(day).SignDays;

    /// <summary>With an item for a 述职 that only its notes name.</summary>
    private static AgendaItem[] AgendaOf(DutyGathering gathering, string[] duties) =>
        [
            .. Proceedings.Parse(gathering.Plan).Agenda,
            .. duties.Where(static it => it == DutyIds.Debrief).Select(static _ => new AgendaItem("述职")),
        ];

    /// <summary>With the titles of its record for an agenda, where any was changed or added.</summary>
    private async Task<DutyGathering> AsRecorded(string id)
    {
        var gathering = (await judge.Find(id))!;
        var (plan, typed) = (Proceedings.Parse(gathering.Plan), await records.Typed(id));
        var titles = typed
            .Where(static it => it.Is(RecordKeys.Title))
            .UnionBy(
                plan.Agenda.Select(static (it, index) => new RecordField($"{RecordKeys.Title}{index + 1}", it.Title)),
                static it => it.Key
            );
        return gathering with
        {
            Plan = (plan with { Agenda = [.. titles.Select(static it => new AgendaItem(it.Text))] }).ToJson(),
        };
    }

    private async Task<string[]> Offered(DutyGathering gathering, DutyVersions versions) =>
        Serving.Named(
            gathering.Host,
            gathering.Type,
            [
                .. Proceedings.Parse(gathering.Plan).Agenda.Select(static it => it.Title),
                .. gathering.Words(versions.Running(calendar.DateOf(gathering.OpensAt))),
                gathering.Topic,
                .. (await proceedings.Gists(gathering.Id)).Select(static it => it.Text),
                .. new RecordText([.. await records.Typed(gathering.Id)]).All(RecordKeys.Text),
            ],
            versions.Running(calendar.DateOf(gathering.OpensAt))
        );

    /// <summary>
    /// Kinds with the same people expected. A vote belongs to its kind, and so does the secrecy of a 生活会's log, which only a late
    /// entry doesn't have.
    /// </summary>
    private async Task<GatheringType[]> Kinds(Actor actor, GatheringInfo info, DutyGathering gathering)
    {
        var isLate = await database.First<int>($"select count(*) from late_entry where gathering = {info.Id}") > 0;
        GatheringType[] alike =
        [
            GatheringType.Lesson,
            ThemeDay,
            BranchMeeting,
            GroupMeeting,
            isLate ? OrganisationalLife : Flash,
        ];
        return
            !alike.Contains(gathering.Type)
            || await database.First<int>($"select count(*) from vote where gathering = {info.Id}") > 0
            ? [gathering.Type]
            :
            [
                .. alike
                    .Where(it =>
                        it == gathering.Type
                        || (
                            it.ValidateOffered(gathering.NodeKind, 0) is null
                            && RosterScope.AuthorizeSummoner(info with { Type = it }, actor) is null
                            && (it.HasScope() || gathering.Subtree || gathering.Host != Hosted.Above)
                        )
                    )
                    .Order(),
            ];
    }
}
