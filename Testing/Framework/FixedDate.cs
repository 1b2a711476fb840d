using System.Runtime.CompilerServices;

namespace Testing;

internal static class FixedDate
{
    [ModuleInitializer]
    internal static void Begin() => TestDate.Begin();
}
