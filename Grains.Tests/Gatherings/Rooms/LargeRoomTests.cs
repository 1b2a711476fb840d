using Grains.Gatherings;
using Grains.Tests.Support;
using Platform.Core;

namespace Grains.Tests.Gatherings;

/// <summary>What a post or a beat does in the silo is the same for ten people and for thousands.</summary>
public sealed class LargeRoomTests
{
    private static readonly DateTimeOffset Noon = Scene.Noon;

    // A walk over the roster allocates a stack as deep as its tree, so the bytes give it away on any machine.
    [Fact]
    public void A_beat_and_the_figures_of_a_frame_walk_no_roster()
    {
        _ = Allocated(10);
        Assert.Equal(Allocated(10), Allocated(5_000));

        static long Allocated(int members)
        {
            var (attendance, votes) = Meeting(members);
            attendance.People.ToList().ForEach(who => attendance.Enter(who, "n-1", "phone", Noon));
            var start = 0L;
            for (var beat = 0; beat < 2; beat++)
            {
                attendance.Exit(attendance.Find($"m-{beat}")!, "n-1", "phone", lost: true, Noon);
                start = GC.GetAllocatedBytesForCurrentThread();
                _ = (attendance.EndExpiredGracePeriods(Noon), votes.Count());
                votes.NoteArrivals();
            }

            return GC.GetAllocatedBytesForCurrentThread() - start;
        }
    }

    [Fact]
    public void The_figures_of_a_vote_and_who_lingers_equal_a_walk_over_the_roster_after_any_moves()
    {
        var (random, now, came) = (new Random(7), Noon, new HashSet<string>());
        var (attendance, votes) = Meeting(60);
        for (var step = 0; step < 600; step++)
        {
            var (who, node) = (attendance.Find($"m-{random.Next(60)}")!, $"n-{random.Next(2)}");
            now += TimeSpan.FromSeconds(1);
            Action move = random.Next(40) switch
            {
                0 => () => attendance.LoseNode(node, now),
                1 => () => votes.Lost.Add(who.Member),
                2 => () => attendance.Load([Line($"m-new{step}")]),
                < 8 => () => attendance.SetOnSite(who, !who.OnSite, now),
                < 24 => () => attendance.Exit(who, node, "phone", lost: step % 2 == 0, now),
                _ => () => attendance.Enter(who, node, "phone", now),
            };
            move();
            string[] gone = [.. attendance.People.Where(it => it.Lost?.Until <= now).Select(static it => it.Member)];
            Assert.Equal(gone, attendance.EndExpiredGracePeriods(now).Select(static it => it.Member));

            var counts = votes.Count();
            Assert.Equal(
                (
                    votes.Base.Count(),
                    votes.Base.Count(static it => it.OnSite || it.Connected),
                    votes.Base.Count(static it => it.OnSite)
                ),
                (counts.Base, counts.Present, counts.OnSite)
            );
            came.UnionWith(
                attendance.People.Where(static it => it.OnSite || it.Connected).Select(static it => it.Member)
            );
            votes.NoteArrivals();
            Assert.True(came.SetEquals(votes.Open!.Rolls.Came));
        }
    }

    private static RosterLine Line(string member) =>
        new(member, "王芳", "", Category.Full, Relation.Registered, Expected: true, Eligible: true);

    private static (AttendanceState, VotesState) Meeting(int members)
    {
        var (attendance, ids) = (
            new AttendanceState(),
            Enumerable.Range(0, members).Select(static nth => $"m-{nth}").ToHashSet()
        );
        attendance.Load([.. ids.Select(Line)]);
        var votes = new VotesState(attendance);
        votes.Add(
            new BallotBox(
                new VoteRecord(
                    "v-1",
                    "resolution",
                    "",
                    "决议",
                    VoteRule.Resolution,
                    VoteMethod.Open,
                    VoteState.Open,
                    members,
                    0,
                    0,
                    0
                ),
                new VoteRolls(ids, [], [], Majority.Base, [])
            )
        );
        return (attendance, votes);
    }
}
