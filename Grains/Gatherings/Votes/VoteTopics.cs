namespace Grains.Gatherings;

/// <summary>
/// The names of those vote topics that the gathering itself has to recognise: admitting a member, granting full
/// membership, extending a probation, and the steps of an election. The names are stored.
/// </summary>
public static class VoteTopics
{
    public const string Admission = "admission";
    public const string Conversion = "conversion";
    public const string Extension = "extension";
    public const string ElectionMethod = "election.method";
    public const string ElectionBallot = "election.ballot";
    public const string ElectionReduce = "election.reduce";

    /// <summary>It is about admitting or electing somebody.</summary>
    public static bool IsPersonal(string topic) =>
        topic is Admission or Conversion or Extension or ElectionMethod or ElectionBallot or ElectionReduce;
}
