package io.raftctl.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Prepares a pod's volumes as directories, with the owners and modes that a kubelet gives them. */
record PodVolumes(Path directory, ApiObject pod, ApiObject cluster) {
    static Optional<ApiObject> claim(ApiObject cluster, ApiObject volume) {
        return cluster.item(
                "PersistentVolumeClaim", volume.text("persistentVolumeClaim/claimName"));
    }

    /** Returns the options of systemd-nspawn that mount the volumes into a container. */
    List<String> mount(ApiObject container) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>();
        for (ApiObject mount : container.list("volumeMounts")) {
            Path path =
                    prepare(pod.list("spec/volumes", "name", mount.text("name")).get(0));
            options.add((mount.is("readOnly", "true") ? "--bind-ro=" : "--bind=") + path + ":"
                    + mount.text("mountPath"));
        }
        return options;
    }

    /** A claim's directory outlasts the pod, and a new claim of the same name has a new one. */
    private Path prepare(ApiObject volume) throws IOException, InterruptedException {
        Path path = directory
                .resolve("volumes")
                .resolve(
                        volume.has("persistentVolumeClaim")
                                ? claim(cluster, volume).orElseThrow().uid()
                                : pod.uid() + "-" + volume.text("name"));
        Bash.in(directory)
                .run("install -d -m 2775 -g %s '%s'"
                        .formatted(pod.text("spec/securityContext/fsGroup"), path));
        for (ApiObject source : volume.list("projected/sources")) {
            project(source.at("secret"), path, volume.number("projected/defaultMode"));
        }
        return path;
    }

    private void project(ApiObject source, Path path, int mode) throws IOException {
        Optional<ApiObject> secret = cluster.item("Secret", source.text("name"));
        if (secret.isEmpty() && source.is("optional", "true")) {
            return;
        }
        for (ApiObject item : source.list("items")) {
            Path file = path.resolve(item.text("path"));
            String content = secret.orElseThrow().text("data/" + item.text("key"));
            Files.createDirectories(file.getParent());
            Files.write(file, Base64.getDecoder().decode(content));
            Files.setAttribute(file, "unix:mode", mode);
        }
    }
}
