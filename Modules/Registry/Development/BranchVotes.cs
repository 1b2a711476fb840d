using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>
/// A branch's secret votes on one person. One that passes writes a 决议; the standing changes only with
/// <see cref="ApprovalVotes"/>.
/// </summary>
internal sealed class BranchVotes(
    HubDatabase database,
    IOrganisationStore organisation,
    DevelopmentService development,
    Admissions admissions,
    AdmissionReviews reviews,
    VoteQueries votes
) : IVoteTopic, IFeature
{
    public const string Admission = VoteTopics.Admission;
    public const string Conversion = VoteTopics.Conversion;
    public const string Extension = VoteTopics.Extension;
    public const string Cancellation = "cancellation";

    private static readonly Dictionary<string, DevelopmentStep> Steps = new()
    {
        [Admission] = DevelopmentStep.Admitted,
        [Conversion] = DevelopmentStep.Converted,
        [Extension] = DevelopmentStep.Extended,
        [Cancellation] = DevelopmentStep.Ended,
    };

    public bool Handles(string topic) => Steps.ContainsKey(topic);

    public async Task<Proposal> Propose(Meeting meeting, VoteRequest request)
    {
        if (await database.First<string>($"select m.id {People(meeting)} and m.id = {request.Subject}") is null)
        {
            return VoteRefusals.Topic;
        }

        var (person, step) = (
            (await organisation.Actor(request.Subject, default))!,
            StepOf(meeting, request.Topic, request.Months)
        );
        var refusal = await Validate(meeting, person, request.Topic, step)
            ?? (request.Note.Length == 0 ? DevelopmentRefusals.AdmissionConduct : null);
        return refusal is not null
            ? refusal
            : new Motion(Resolutions.Title(step.Step, person.Name, step.Months), VoteRule.Admission)
            {
                HallTitle = Resolutions.Title(step.Step, name: null, step.Months),
                Secret = true,
                Months = step.Months,
            };
    }

    public async Task<Conclusion> Conclude(Meeting meeting, VoteRecord vote)
    {
        if (!vote.Passed)
        {
            return new Conclusion(new Changes());
        }

        var person = (await organisation.Actor(vote.Subject, default))!;
        var (file, step) = (
            await development.File(person.Member, person.Category),
            StepOf(meeting, vote.Topic, vote.Months)
        );
        var resolution = Resolutions.OfBranch(meeting, vote);
        var changes = Admissions.Store(
            file,
            step,
            meeting.Info.Node,
            meeting.Info.Id,
            resolution,
            AdmissionState.Waiting,
            meeting.Now
        );
        return new Conclusion(changes.Then(DevelopmentService.Notify(person))) { Resolution = resolution };
    }

    public async Task<IEnumerable<VoteOffer>> Offers(Meeting meeting)
    {
        var ready = await database.Query<string>(
            $"""
            select m.id {People(meeting)} and (
                (m.category = 'Candidate' and exists (select 1 from admission_review r where r.member = m.id))
                or (m.category = 'Probationary' and (m.confirmed_on <= {meeting.Day}
                    or (m.confirmed_on is null and m.joined_on <= {meeting.Day.AddYears(-1)})))
                or exists (select 1 from development d where d.member = m.id and d.stage = 'Probationary'
                    and d.due <= {meeting.Day}))
            """
        );
        var offers = new List<VoteOffer>();
        foreach (
            var person in (await organisation.Actors(ready, default)).Values.OrderBy(
                static one => one.Member,
                StringComparer.Ordinal
            )
        )
        {
            foreach (var (topic, step) in Steps)
            {
                if (
                    await Validate(meeting, person, topic, StepOf(meeting, topic, DevelopmentRules.MinExtensionMonths))
                    is null
                )
                {
                    offers.Add(new VoteOffer(topic, person.Member, Resolutions.Title(step, person.Name), Secret: true));
                }
            }
        }

        return offers;
    }

    // Only the members' meeting of the person's own branch decides.
    private static Sql People(Meeting meeting) =>
        $"""
            from node n join member m on m.node = n.id
            where {meeting.Info.Type == GatheringType.BranchMeeting} = 1
                and (m.category <> 'Probationary' or m.relation = 'Registered')
                and ((n.id = {meeting.Info.Node} and n.kind <> 'Group') or (n.parent = {meeting.Info.Node}
                    and n.kind = 'Group'))
            """;

    private static TakeStep StepOf(Meeting meeting, string topic, int months) =>
        TakeStep.Voted(Steps[topic], meeting.Day, topic == Extension ? months : 0);

    private async Task<Refusal?> Validate(Meeting meeting, Actor person, string topic, TakeStep step)
    {
        var file = await development.File(person.Member, person.Category);
        if (DevelopmentRules.Decide(file, step, meeting.Day).Refusal is { } refusal)
        {
            return refusal;
        }

        var earlier = await Earlier(person.Member);
        if (
            earlier.Any(static vote => vote.State == VoteState.Open)
            || meeting.Votes.Any(vote =>
                vote.Subject == person.Member && vote.State == VoteState.Closed && (vote.Topic == topic || vote.Passed)
            )
            // A meeting entered later must not be dated before a vote that it would overrule or follow.
            || (meeting.Late && await votes.VotedSince(person.Member, meeting.Info.OpensAt, except: meeting.Info.Id))
            || (await admissions.GetAll(person.Member, meeting.Day)).Any(static one =>
                one.State == AdmissionState.Waiting
            )
        )
        {
            return DevelopmentRefusals.AdmissionDecided;
        }

        var failed = earlier is [.., { Passed: false } last] && file.Stage == Category.Probationary ? last.Topic : null;
        return topic switch
        {
            Admission when !(await reviews.Get(person.Member)).Complete => DevelopmentRefusals.AdmissionReview,
            Extension when failed != Conversion => DevelopmentRefusals.AdmissionOrder,
            Cancellation when failed != (file.Extended ? Conversion : Extension) => DevelopmentRefusals.AdmissionOrder,
            _ => null,
        };
    }

    private async Task<VoteRecord[]> Earlier(string member) =>
        [.. (await votes.About(member)).Where(vote => Handles(vote.Topic) && vote.State != VoteState.Void)];
}
