package io.raftd.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessRulesTest {
    @Test
    void everyRequestMethodAndPageHasARule() {
        List<String> names = new ArrayList<>(AccessRules.requests("k").keySet());
        new EtcdMethods().list().forEach(method -> names.add(AccessRules.name(method)));
        names.addAll(AccessRules.pages());
        assertThat(names).doesNotHaveDuplicates().allSatisfy(AccessRules::of);
    }
}
