namespace Testing;

/// <summary>
/// How far a long test goes: part of the way in every run, and all the way in <c>./hub bench faults</c> (WALK and
/// SCALE).
/// </summary>
public static class Extent
{
    private static readonly bool InFull = Environment.GetEnvironmentVariable("HUB_FAULT_WORLDS") is { Length: > 0 };

    public static int Of(int all, int inEveryRun) => InFull ? all : inEveryRun;
}
