using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Motions in the chair's own words. Their result goes into the minutes and changes nothing else.</summary>
internal sealed class Motions : IVoteTopic, IFeature
{
    public const string Resolution = "resolution";
    public const string Personnel = "personnel";

    public bool Handles(string topic) => topic is Resolution or Personnel;

    public Task<Proposal> Propose(Meeting meeting, VoteRequest request) =>
        Task.FromResult<Proposal>(
            Texts.Required(() => request.Title) switch
            {
                null => VoteRefusals.Title,
                _ when request.Subject.Length > 0 => CommonRefusals.Invalid,
                var title when request.Method == VoteMethod.Phone && meeting.Votes.Any(vote => Decided(vote, title)) =>
                    VoteRefusals.Repeated,
                var title when request.Topic == Resolution => new Motion(title, VoteRule.Resolution),
                var title when meeting.Info.Type.IsCommittee() => new Motion(title, VoteRule.Personnel),
                _ => VoteRefusals.Topic,
            }
        );

    // If one voter came or left in between, the difference between two secret results would be that voter's ballot.
    private static bool Decided(VoteRecord vote, string title) =>
        vote is { Method: VoteMethod.Phone, State: VoteState.Closed }
        && vote.Title.Where(char.IsLetterOrDigit).SequenceEqual(title.Where(char.IsLetterOrDigit));
}
