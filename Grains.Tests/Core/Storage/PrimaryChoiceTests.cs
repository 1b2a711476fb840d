using Platform.Storage;
using Platform.Storage.Postgres;

namespace Grains.Tests.Core;

public sealed class PrimaryChoiceTests
{
    private static readonly ServerAnswer First = new(IsPrimary: true, "monday", Timeline: 1);
    private static readonly ServerAnswer Promoted = new(IsPrimary: true, "tuesday", Timeline: 2);
    private static readonly ServerAnswer Standby = ServerAnswer.Refusal;
    private readonly PrimaryChoice _choice = new(servers: 2);

    [Fact]
    public void Until_a_server_has_taken_writes_none_is_lost()
    {
        Assert.Equal(0, Changes(100, null, Standby));
        Assert.Equal((null, Reach.Unsure, false), (_choice.Primary, _choice.Reach, _choice.IsSilent));
    }

    [Fact]
    public void A_silent_primary_is_given_up_once_after_three_seconds_and_taken_back_when_it_answers()
    {
        Changes(PrimaryChoice.Verdict, First, Standby);
        Assert.Equal(Reach.Steady, _choice.Reach);

        Assert.Equal(0, Changes(PrimaryChoice.Verdict - 1, null, Standby));
        Assert.Equal((Reach.Unsure, false), (_choice.Reach, _choice.IsSilent));
        Assert.Equal(1, Changes(1, null, Standby));
        Assert.Equal((Reach.Lost, true), (_choice.Reach, _choice.IsSilent));
        Assert.Equal(0, Changes(100, null, Standby));

        Assert.Equal(0, Changes(1, First, Standby));
        Assert.Equal((0, Reach.Unsure, false), (_choice.Primary, _choice.Reach, _choice.IsSilent));
        Assert.Equal(TimeSpan.FromSeconds(3), PrimaryChoice.Tick * PrimaryChoice.Verdict);
    }

    [Fact]
    public void A_server_that_refuses_is_lost_but_may_be_tried()
    {
        Changes(1, First, Standby);
        Assert.Equal(1, Changes(PrimaryChoice.Verdict, ServerAnswer.Refusal, Standby));
        Assert.Equal((Reach.Lost, false), (_choice.Reach, _choice.IsSilent));
    }

    [Fact]
    public void A_promoted_standby_is_followed_only_once_the_primary_is_in_doubt()
    {
        Changes(1, First, Standby);
        Assert.Equal(0, Changes(20, First, Promoted));
        Assert.Equal(0, Changes(PrimaryChoice.Doubt - 1, null, Promoted));
        Assert.Equal(1, Changes(1, null, Promoted));
        Assert.Equal(1, _choice.Primary);
    }

    [Fact]
    public void A_replaced_primary_that_wakes_up_is_never_followed_again()
    {
        Changes(1, First, Promoted);
        Assert.Equal(1, _choice.Primary);

        Changes(100, First, null);
        Assert.Equal((1, Reach.Lost), (_choice.Primary, _choice.Reach));
    }

    [Fact]
    public void Another_server_at_the_same_address_gets_new_connections_even_if_it_is_an_older_copy()
    {
        Changes(1, Promoted, Standby);
        Assert.Equal(1, Changes(5, First, Standby));
        Assert.Equal(0, _choice.Primary);
    }

    private int Changes(int ticks, ServerAnswer? first, ServerAnswer? second) =>
        Enumerable.Range(0, ticks).Count(_ => _choice.Take([first, second]));
}
