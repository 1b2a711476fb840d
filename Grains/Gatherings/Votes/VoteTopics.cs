namespace Grains.Gatherings;

/// <summary>Topics that affect the course of a meeting. The names are stored.</summary>
public static class VoteTopics
{
    public const string Admission = "admission";
    public const string Conversion = "conversion";
    public const string Extension = "extension";
    public const string ElectionMethod = "election.method";
    public const string ElectionBallot = "election.ballot";
    public const string ElectionReduce = "election.reduce";
}
