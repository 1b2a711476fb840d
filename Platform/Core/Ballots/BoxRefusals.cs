namespace Platform.Core;

public static class BoxRefusals
{
    public static readonly Refusal NoVote = new(
        "box.no-vote",
        "你不在这次投票的名单上，名单在投票开始时已确定。",
        "You are not on the list of voters, which was fixed when voting opened.",
        403
    );

    public static readonly Refusal Voted = new(
        "box.voted",
        "你已经投过票了，以第一次为准。",
        "You have already voted. Your first ballot counts."
    );

    public static readonly Refusal Closed = new("box.closed", "现在不在投票时间内。", "Voting is not open.");

    public static readonly Refusal Lost = new(
        "box.lost",
        "系统故障后无法读取已收到的票，这次投票须重新进行。",
        "The ballots can't be read after a system failure, so this vote has to be held again."
    );
}
