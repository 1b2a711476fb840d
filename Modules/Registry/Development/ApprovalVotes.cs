using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>The approving committee's vote on a branch's 决议. The result and the new standing are one commit.</summary>
internal sealed class ApprovalVotes(
    IOrganisationStore organisation,
    DevelopmentService development,
    Admissions admissions
) : IVoteTopic, IFeature
{
    public const string Topic = "approval";

    public bool Handles(string topic) => topic == Topic;

    public async Task<Proposal> Propose(Meeting meeting, VoteRequest request)
    {
        if (await Find(meeting, request.Subject) is { } found)
        {
            if (await admissions.Approver(found.Path, meeting.Day) is { IsSure: false })
            {
                return DevelopmentRefusals.AdmissionAuthority;
            }

            if (meeting.Day > found.Due && request.Note.Length == 0)
            {
                return DevelopmentRefusals.AdmissionLate;
            }

            return new Motion(Title(found, found.Name), VoteRule.Personnel)
            {
                HallTitle = Title(found, name: null),
                Secret = true,
            };
        }

        var lapsed =
            await admissions.GetAll(request.Subject, meeting.Day) is [.., { State: AdmissionState.Lapsed } last]
            && last.Path.StartsWith(meeting.Info.NodePath, StringComparison.Ordinal);
        return lapsed ? DevelopmentRefusals.AdmissionLapsed : VoteRefusals.Topic;
    }

    public async Task<Conclusion> Conclude(Meeting meeting, VoteRecord vote)
    {
        if (
            await Find(meeting, vote.Subject) is not { } found
            || await organisation.Actor(vote.Subject, default) is not { } person
        )
        {
            return new Conclusion(DevelopmentRefusals.AdmissionLapsed);
        }

        var state = vote.Passed ? AdmissionState.Approved : AdmissionState.Rejected;
        var changes = new Changes()
            .Must(
                $"""
                update admission set state = {state}, decided_in = {meeting.Info.Id}, decided_at = {meeting.Now},
                    late_reason = {(meeting.Day > found.Due ? vote.Note : null)}
                where id = {found.Id} and state = 'Waiting'
                """
            )
            .Then(
                await admissions.NotifyBranch(person, Flow.Admission, vote.Passed, meeting.Info.Summoner, meeting.Now)
            )
            .May(new Notification(person.Member, Urgency.Soon, meeting.Now).Line);
        return new Conclusion(
            changes.Then(
                vote.Passed
                    ? await development.Apply(
                        person,
                        TakeStep.Voted(found.Step, found.Day, found.Months),
                        meeting.Info.Summoner,
                        meeting.Now
                    )
                    : DevelopmentService.Notify(person)
            )
        );
    }

    public async Task<IEnumerable<VoteOffer>> Offers(Meeting meeting) =>
        (await Waiting(meeting)).Select(static one => new VoteOffer(
            Topic,
            one.Member,
            Title(one, one.Name),
            Secret: true
        ));

    private async Task<Admission?> Find(Meeting meeting, string member) =>
        Array.Find(await Waiting(meeting), one => one.Member == member);

    private async Task<Admission[]> Waiting(Meeting meeting) =>
        meeting.Info.Type == GatheringType.PartyCommittee
        && (await admissions.Approver(meeting.Info.NodePath, meeting.Day))?.Id == meeting.Info.Node
            ? await admissions.WaitingFor(meeting.Info.Node, meeting.Info.NodePath, meeting.Day)
            : [];

    private static string Title(Admission one, string? name) =>
        $"批准{one.NodeName}的决议：{Resolutions.Title(one.Step, name, one.Months)}";
}
