namespace Testing;

/// <summary>The size of the whole Party, at which tests start counters instead of making that many rows.</summary>
public static class Nation
{
    public const int Members = 87_793_000;
    public const int Organisations = 4_360_000;
}
