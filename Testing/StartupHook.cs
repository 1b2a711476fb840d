using Testing;

/// <summary>
/// Runs before the hub's own code, after <see cref="TestDate.PassOn"/>. So the hub needs no setting that changes its date.
/// The runtime looks for this name, outside any namespace.
/// </summary>
internal static class StartupHook
{
    public static void Initialize() => TestDate.TakeOver();
}
